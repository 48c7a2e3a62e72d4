extension Chinese {
  /// The reports for assessors: the cryptographic inventory, and the load ladder.
  static let assessments = """
    Reports what an assessor of commercial cryptography asks (密评).
    报告商用密码应用安全性评估所需的情况（密评）

    Lists a running node's algorithms, key lengths, modules, key ages and deviations.
    列出运行中节点的算法、密钥长度、模块、密钥使用时长和不符合项

    Run it on the node's machine with --home: the libraries, the key file and the certificate \
    are read there. It is an inventory for the assessor, not an assessment.
    请在节点所在机器上带 --home 运行：程序库、密钥文件和证书都在那里读取。它是供测评人员使用的清单，不是测评结论。

    The home of the node that is asked.
    所查询节点的主目录

    An active key that is older than this many days is a deviation.
    在用密钥超过此天数即为不符合项

    {1} is not a readable certificate
    {1} 不是可读取的证书

    the home is that of {1}, but {2} answers: name the node with --node
    该主目录属于 {1}，但应答的是 {2}：请用 --node 指定节点

    signatures of transactions, votes and queries
    交易、投票和查询的签名

    digests of blocks, log and index
    区块、日志和索引的摘要

    tags of persons
    个人归户标识

    encryption of sealed content
    密封内容的加密

    wrapping of content keys
    内容密钥的封装

    links between nodes
    节点间链路

    key files
    密钥文件

    suite {1} has no national algorithms: found a chain of suite sm
    套件 {1} 不含国密算法：请创建使用套件 sm 的链

    no faulty validator is tolerated: run at least four
    不能容忍任何验证节点出错：请至少运行四个

    validators signed contradictory votes: see 'yilian governance evidence'
    有验证节点签署了相互矛盾的投票：请查看“yilian governance evidence”

    no active member has the role auditor: add one
    没有具备 auditor 角色的有效成员：请添加一个

    {1} active keys are older than {2} days: replace them
    {1} 个在用密钥已超过 {2} 天：请更换

    the API's TLS has no national suites: put a TLCP gateway before it
    API 的 TLS 没有国密套件：请在其前部署 TLCP 网关

    the API is not encrypted: keep it on loopback, behind a TLCP gateway
    API 未加密：请只监听回环地址，并置于 TLCP 网关之后

    key file and certificate were not examined: name the node's --home
    未检查密钥文件和证书：请用 --home 指定节点的主目录

    the API's certificate is valid only until {1}: renew it
    API 证书的有效期只到 {1}：请更新

    the node's key is in a file under international algorithms, not in a device
    节点密钥存放在以国际算法保护的文件中，而不在密码设备中

    every user may access {1}: set its mode to 600
    所有用户都能访问 {1}：请把其权限设为 600

    no module is a certified cryptographic product
    所用模块均不是经认证的商用密码产品

    links between nodes use Noise, which is no national protocol
    节点间链路使用 Noise，它不是国密协议

    the node does not protect its logs, configuration or program: the host must
    节点不保护其日志文件、配置和程序的完整性：须由主机保护

    only sealed content is encrypted on disk: use an encrypted device for the rest
    磁盘上只有密封内容是加密的：其余内容请使用加密存储设备

    Cryptographic inventory
    密码应用清单

    An inventory of {1} at {2}; it is no assessment.
    {1} 于 {2} 的清单；不是测评结论。

    Node
    节点

    Algorithms
    算法

    USED FOR
    用途

    ALGORITHM
    算法

    BITS
    位数

    MODULE
    模块

    Modules on the machine that made this report
    生成本报告的机器上的模块

    Keys, proven
    密钥（已证明）

    HOLDER
    持有者

    SINCE
    启用时间

    DAYS
    天数

    Deviations
    不符合项

    DEVIATION
    不符合项

    CLAUSE
    条款

    FINDING
    情况

    node
    节点

    {1}, of which {2} may be faulty
    {1} 个，可容忍其中 {2} 个出错

    API listens on
    API 监听地址

    API certificate
    API 证书

    {1}, {2} bits, {3} to {4}
    {1}，{2} 位，{3} 至 {4}

    TLS of the API
    API 的 TLS

    BoringSSL in swift-nio-ssl: TLS 1.2 and 1.3, no SM2, SM3 or SM4
    swift-nio-ssl 中的 BoringSSL：TLS 1.2 和 1.3，不含 SM2、SM3、SM4

    random numbers
    随机数

    those of the Linux kernel, through libsodium and OpenSSL
    来自 Linux 内核，经 libsodium 和 OpenSSL 取得

    node's signing key
    节点签名密钥

    member's signing key
    成员签名密钥

    member's sealing key
    成员加密密钥

    index key
    索引密钥

    not active
    未在用

    Concurrent clients, comma-separated. (default: 1,4,16,64)
    并发客户端数，以逗号分隔（默认：1,4,16,64）

    Instead, let 5 to 50 users, or --clients, update personal data. It opens --singles made-up \
    accounts, which stay: use a test network.
    改为让 5 至 50 个用户（或 --clients）更新个人资料。会开立 --singles 个虚构账户并永久保留：请使用测试网络

    The response time in milliseconds that 99 % of a ladder's requests must keep.
    阶梯测试中 99% 的请求须达到的响应时间（毫秒）

    Write the report here, as Markdown; a ladder's as PDF if the name ends with .pdf.
    把 Markdown 报告写到此处；阶梯测试的报告在文件名以 .pdf 结尾时为 PDF

    --ladder needs --limit-ms from 1, at least as many --singles as users, and no --soak.
    --ladder 要求 --limit-ms 至少为 1，--singles 不少于用户数，且不能带 --soak。

    opening {1} made-up accounts …
    正在开立 {1} 个虚构账户……

    {1} users, {2} requests …
    {1} 个用户，{2} 个请求……

    the ledger refused requests
    账本拒绝了部分请求

    the step with {1} users failed: {2}
    {1} 个用户的一级失败：{2}

    Load test report
    负载测试报告

    Every figure was measured in the run of {1}.
    所有数据均测自 {1} 的这次运行。

    Conditions
    测试条件

    Capacity
    容量

    started
    开始时间

    request
    请求

    changes the phone number in one account; signed before the clock starts
    更改一个账户的手机号码；在计时开始前签名

    user
    用户

    one HTTP connection without TLS; sends its next request when the last is answered
    一条不带 TLS 的 HTTP 连接；收到应答后才发送下一个请求

    response time
    响应时间

    until the block is final, durable and executed; no proof is fetched
    到区块最终确定、持久化并执行为止；不获取证明

    requests in each step
    每级请求数

    {1}, suite {2}, {3} log records before
    {1}，套件 {2}，测试前有 {3} 条日志记录

    {1}, {2} of them up
    {1} 个，其中 {2} 个在线

    load generator
    负载生成器

    {1}; load average {2} before
    {1}；测试前平均负载 {2}

    its build
    其构建方式

    debug: far slower than a release
    调试版：远慢于发布版

    release
    发布版

    Time behaviour, in milliseconds
    时间特性（毫秒）

    USERS
    用户数

    REFUSED
    被拒数

    REQUESTS/S
    请求/秒

    MEAN
    平均

    LONGEST
    最长

    Resource use of the node
    节点的资源利用性

    CPU, % OF A CORE
    CPU（单核百分比）

    CPU MS/REQUEST
    CPU 毫秒/请求

    MEMORY MB
    内存 MB

    DISK MB
    磁盘 MB

    A step passes if no request fails and 99 % are answered within {1} ms.
    没有请求失败且 99% 的请求在 {1} 毫秒内得到应答，该级即为通过。

    All steps passed: the limit lies above {1} users. Name more with --clients.
    各级全部通过：上限高于 {1} 个用户。可用 --clients 指定更多用户。

    The steps up to {1} users passed, and the next one did not.
    {1} 个用户及以下各级通过，下一级未通过。

    The first step did not pass.
    第一级未通过。

    The highest rate was {1} requests a second, with {2} users.
    最高吞吐量为每秒 {1} 个请求，出现在 {2} 个用户时。
    """
}
