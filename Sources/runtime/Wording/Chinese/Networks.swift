extension Chinese {
  /// Networks, nodes, keys and load.
  static let networks = """
    mechanism of router {1} is '{2}': use sm, intl or nist
    路由 {1} 的 mechanism 为“{2}”：请使用 sm、intl 或 nist

    {1} of chain {2}
    链 {2} 的 {1}

    systemKey of router {1}, {2}, is not a key file: {3}
    路由 {1} 的 systemKey（{2}）不是密钥文件：{3}

    {1} is up at {2}
    {1} 已启动：{2}

    {1} stopped
    {1} 已停止

    {1} was not running
    {1} 未在运行

    chain {1}, suite {2}
    链 {1}，密码套件 {2}

    {1}: {2}, by decision {3}
    {1}：{2}，依据决议 {3}

    trusts {1}
    已信任 {1}

    opened channel {1}
    已开通通道 {1}

    {1} is already running (process {2})
    {1} 已在运行（进程 {2}）

    {1} did not start: see {2}
    {1} 未能启动：见 {2}

    {1} (process {2}) does not stop: see {3}; 'kill -9 {4}' loses nothing that was acknowledged
    {1}（进程 {2}）无法停止：见 {3}；使用“kill -9 {4}”不会丢失已确认的数据

    {1} is missing: install {2} beside yilian
    缺少 {1}：请将 {2} 安装到 yilian 所在目录

    cannot run {1}: {2}
    无法运行 {1}：{2}

    created {1}
    已创建 {1}

    start it with: {1}
    启动命令：{1}

    {1} is '{2}': use sm, intl or nist
    {1} 为“{2}”：请使用 sm、intl 或 nist

    {1} is {2}: use 1 to {3}; with 3f + 1 of them, f may fail
    {1} 为 {2}：请使用 1 至 {3}；有 3f + 1 个时允许 f 个故障

    {1} is {2}: use 0 to {3}
    {1} 为 {2}：请使用 0 至 {3}

    {1} is {2}: use 1 to {3}
    {1} 为 {2}：请使用 1 至 {3}

    --nodes is 0: each founder runs at least one
    --nodes 为 0：每个创始方至少运行一个节点

    yilian: skipped: {1}
    yilian：已跳过：{1}

    {1}{2} is up at {3}
    {1}{2} 已启动：{3}

    {1}{2} is up at {3}: {4}
    {1}{2} 已启动：{3}：{4}

    {1}{2} stopped
    {1}{2} 已停止

    {1}{2} was not running
    {1}{2} 未在运行

    no node answers
    没有节点应答

    no node is up: start them with '{1}'
    没有运行中的节点：请用“{1}”启动

    NODE
    节点

    STATE
    状态

    WAITING
    等待交易

    MEMORY
    内存

    DISK
    磁盘

    RULES
    规则版本

    ADDRESS
    地址

    up
    运行中

    down
    已停止

    {1} of {2}
    {1}/{2}

    {1}.{2} MB
    {1}.{2} MB

    {1} serves another chain: stop that node, or name another port in {2}
    {1} 上运行的是另一条链：请停止该节点，或在 {2} 中改用其他端口

    router {1} does not answer at {2} ({3}): start it with 'yilian network start --dir DIR' or \
    'yilian router run --home HOME'
    路由 {1} 在 {2} 没有应答（{3}）：请用“yilian network start --dir DIR”或“yilian router run \
    --home HOME”启动

    router {1} at {2} did not answer in time: see its log
    位于 {2} 的路由 {1} 未及时应答：请查看其日志

    what answers at {1} is not router {2} of this version: see its router.json
    {1} 上应答的不是本版本的路由 {2}：请检查其 router.json

    ROUTER
    路由

    CHAIN
    链

    CHANNEL
    通道

    TO
    目标

    SENT
    已发送

    UNSETTLED
    未办结

    RECEIVED
    已接收

    LINKED
    已连接路由

    FROM
    来源

    CARRIED
    已传送

    PENDING
    待决定

    NO EFFECT
    无效果

    to {1}
    发往 {1}

    from {1}
    来自 {1}

    nothing waits
    没有等待中的事项

    stalled since {1}: {2}
    自 {1} 起停滞：{2}

    {1} has not been reached yet
    尚未连接到 {1}

    {1} has not decided {2} documents yet
    {1} 还有 {2} 个文档未决定

    no effect: {1}
    无效果：{1}

    {1} differs from what its founder signed: ask for the file again
    {1} 与其创建者签名的内容不一致：请向对方重新索取该文件

    the part of {1} names {2}, which is not its own: each founder brings its own members and \
    ranges of invoices
    {1} 的部分中出现了不属于它的 {2}：每个创始方只提供自己的成员和票据号段

    name the parts of all founders
    请给出所有创始方的部分文件

    the parts are of suites {1}: founders must agree on one
    各部分使用的密码套件不同（{1}）：创始方必须统一使用一种

    the part with member {1} lacks its keys: ask its founder for a new one
    包含成员 {1} 的部分缺少其密钥：请向其创始方索取新文件

    {1} names no organisation: add the founder's own
    {1} 没有给出任何机构：请加入创始方自己的机构

    created {1} and {2}
    已创建 {1} 和 {2}

    send {1} to the other founders; it holds nothing secret
    请把 {1} 发给其他创始方；其中不含机密

    no part has {1} with the key that is in {2}: give the part that this founder wrote as well
    没有任何部分包含 {1} 及其在 {2} 中的密钥：请同时给出该创始方自己写出的部分

    {1} has run already, and its chain stays as it is: found another one in a new folder. The \
    addresses of other nodes are 'peers' in its node.json
    {1} 已经运行过，其链保持不变：请在新目录中创建另一条链。其他节点的地址见其 node.json 中的 peers

    {1} is of another chain than these parts and this name: give those of that chain, or remove \
    the file if the founders have agreed on these
    {1} 所属的链与这些部分和名称不符：请给出该链的部分和名称；如果各创始方已商定采用现在这些，请删除该文件

    {1}: {2} members, nodes {3}
    {1}：{2} 个成员，节点 {3}

    chain id {1}
    链标识 {1}

    only {1} of {2} organisations have a member with the role governor, and a decision needs \
    more than two thirds: make their parts again
    {2} 个机构中只有 {1} 个有 governor 角色的成员，而决议须超过三分之二同意：请重新生成这些机构的创始文件

    compare it with the other founders, then: {1}
    请与其他创始方核对该标识，然后运行：{1}

    --suite is '{1}': use sm, intl or nist
    --suite 为“{1}”：请使用 sm、intl 或 nist

    created {1}, signing key {2}
    已创建 {1}，签名密钥 {2}

    suite
    密码套件

    signing key
    签名密钥

    sealing key
    加密密钥

    {1} is of suite {2}, the chain's is {3}
    {1} 属于密码套件 {2}，而本链使用 {3}

    {1} is {2}: use 1 to 65535
    {1} 为 {2}：请使用 1 至 65535

    --peer is '{1}': use NAME=HOST:PORT or NAME=HOST:PORT=KEY
    --peer 为“{1}”：请使用 NAME=HOST:PORT 或 NAME=HOST:PORT=KEY

    {1} is running (process {2}): stop it first, with 'kill {3}'
    {1} 正在运行（进程 {2}）：请先用“kill {3}”停止

    {1} already has this key, in {2}
    {1} 已在使用该密钥，位于 {2}

    {1} has the key {2}; the old one is now {3}
    {1} 的新密钥为 {2}；旧密钥现为 {3}

    {1} has an archive in {2}: stop the node, move that folder, and change 'archive' in \
    node.json
    {1} 的归档目录是 {2}：请停止节点，移动该目录，并修改 node.json 中的 archive

    --to is {1}, {2}
    --to 为 {1}：{2}

    whose parent folder does not exist: create it, or mount its disk
    其上级目录不存在：请创建该目录，或挂载其磁盘

    which is a file: name a folder
    这是一个文件：请给出目录

    which is in the node's data directory: name a folder outside of it
    该目录位于节点的数据目录中：请给出其外的目录

    --keep-blocks is {1}: use {2} or more
    --keep-blocks 为 {1}：请使用不小于 {2} 的数

    {1} keeps the content of all but its newest {2} blocks in {3}
    {1} 将除最新 {2} 个区块以外的内容保存在 {3}

    it is running (process {1}): restart it for this to take effect
    节点正在运行（进程 {1}）：重启后生效

    measuring bare signature verification …
    正在测量单纯验签的速度 …

    {1} clients, {2} single signed records …
    {1} 个客户端，{2} 条逐条签名的记录 …

    {1} clients, {2} batches of {3} …
    {1} 个客户端，{2} 个批次，每批 {3} 条 …

    {1} clients, {2} records offered each second, {3} s …
    {1} 个客户端，每秒提交 {2} 条记录，持续 {3} 秒 …

    the node answered with HTTP status {1}
    节点返回 HTTP 状态 {1}

    signed {1} of {2} records
    已签名 {1}/{2} 条记录

    bench needs a node at http://ADDRESS:PORT, not {1}
    bench 需要形如 http://ADDRESS:PORT 的节点地址，而不是 {1}

    bench needs the node's IPv4 address, not {1}
    bench 需要节点的 IPv4 地址，而不是 {1}

    no node answers at {1}
    {1} 没有节点应答

    the node closed the connection
    节点关闭了连接

    the node does not speak HTTP
    对方使用的不是 HTTP 协议

    the node's answer has no length
    节点的应答没有长度

    not ready
    未就绪

    no node accepts transactions: '--why' says what each waits for
    没有节点接受交易：“--why”说明各节点在等待什么
    """
}
