<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>yilian</groupId>
  <artifactId>yilian</artifactId>
  <version>0.4.0</version>
  <description>Verifies the proofs of a Yilian ledger, and calls a member's desk.</description>
  <properties>
    <maven.compiler.source>17</maven.compiler.source>
    <maven.compiler.target>17</maven.compiler.target>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
      <version>1.72</version>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
      <version>2.10</version>
    </dependency>
  </dependencies>
  <build>
    <sourceDirectory>yilian</sourceDirectory>
    <resources>
      <resource>
        <directory>../examples</directory>
        <targetPath>yilian/examples</targetPath>
      </resource>
    </resources>
  </build>
</project>
