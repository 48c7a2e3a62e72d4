"""A PostgreSQL server for the stored desks. Its port is free in a network namespace."""

import contextlib
import shutil
import tempfile
from pathlib import Path

from harness import output

CONNECTION = "host=127.0.0.1 port=20432 user=desk dbname={}"


def tool(name):
    return max(Path("/usr/lib/postgresql").iterdir()) / "bin" / name


@contextlib.contextmanager
def server(databases):
    # The server refuses to run as root, and its user cannot enter the part's folder.
    with tempfile.TemporaryDirectory(prefix="yilian-postgresql.", dir="/tmp") as folder:
        shutil.chown(folder, user="nobody")

        def control(name, *arguments):
            output(tool(name), "-D", folder, *arguments, user="nobody", cwd="/")

        control("initdb", "--no-sync", "--no-locale", "-E", "UTF8", "-A", "trust", "-U", "desk")
        control("pg_ctl", "start", "-l", f"{folder}/log", "-o", "-F -h 127.0.0.1 -p 20432 -k ''")
        try:
            for database in databases:
                query("postgres", f"CREATE DATABASE {database}")
            yield
        finally:
            control("pg_ctl", "stop", "-m", "immediate")


def psql(database, *arguments):
    options = ["--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "--tuples-only", "--no-align"]
    return output(tool("psql"), *options, *arguments, CONNECTION.format(database))


def query(database, sql):
    return psql(database, "--command", sql).splitlines()


def dump(database):
    output(tool("pg_dump"), "--file", f"{database}.sql", CONNECTION.format(database))


def restore(database):
    psql(database, "--file", f"{database}.sql")
