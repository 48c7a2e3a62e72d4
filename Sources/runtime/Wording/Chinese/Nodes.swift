extension Chinese {
  /// What nodes and routers say of themselves and of requests.
  static let nodes = """
    this node serves chain {1}: sign for that chain
    本节点服务于链 {1}：请为该链签名

    choose at most {1} blocks after the newest, {2}
    有效高度最多比最新区块 {2} 高 {1} 个区块：请重新选择

    the bytes are not this message: encode it as the API's schema says
    这些字节不是该消息：请按接口的消息定义编码

    encode each field once, in order of number, without unknown fields
    请按编号顺序编码，每个字段一次，不得有未知字段

    give it at most {1} times
    最多给出 {1} 次

    ask for something the ledger has: see /v1/status
    请查询账本上已有的内容：见 /v1/status

    this node holds the ledger from height {1} on: ask another node
    本节点保存高度 {1} 起的账本：请查询其他节点

    the node's storage failed: its operator finds the reason in its log
    节点的存储发生故障：运维人员可在其日志中查看原因

    the node has as much waiting as it may keep: submit again after a moment
    节点等待的交易已达上限：请稍后重新提交

    at most {1} transactions of a member may wait: submit again after a moment
    每个成员最多有 {1} 笔交易等待：请稍后重新提交

    at most {1} bytes of a member may wait: submit again after a moment
    每个成员最多有 {1} 字节等待：请稍后重新提交

    this node's clock is {1} s slow: check its time service (NTP)
    本节点时钟慢 {1} 秒：请检查其时间服务（NTP）

    this node's clock is {1} s fast: check its time service (NTP)
    本节点时钟快 {1} 秒：请检查其时间服务（NTP）

    another process uses this node's key, says {1}: stop one of them
    {1} 报告另一进程正在使用本节点的密钥：请停止其中之一

    several processes use the key of {1}
    多个进程在使用 {1} 的密钥

    only reads are served: {1}
    只提供读取服务：{1}

    stopping: {1}
    正在停止：{1}

    nobody links this node: epoch {1} registers another key for {2}. Give it that one with \
    'yilian node key'
    其他节点不与本节点连接：任期 {1} 为 {2} 登记的是另一密钥。请用“yilian node key”换用该密钥

    nobody links this node: epoch {1} does not register it. Propose 'yilian governance propose ID \
    --add-observer {2} KEY', or check its 'peers' in node.json if that is decided already
    其他节点不与本节点连接：任期 {1} 未登记本节点。请用“yilian governance propose ID --add-observer {2} KEY”\
    提案；如果已经决议，请检查 node.json 中的 peers

    nobody links this node: epoch {1} no longer registers it. Stop it if it was removed on \
    purpose, or propose 'yilian governance propose ID --add-observer {2} KEY'
    其他节点不与本节点连接：任期 {1} 不再登记本节点。如果是有意移除，请停止本节点；否则请用“yilian governance \
    propose ID --add-observer {2} KEY”提案

    no new block for {1} s, though all validators are linked: see what they say
    已有 {1} 秒没有新区块，但所有验证节点均已连接：请查看它们的状态

    no new block for {1} s: no link to {2}. If they run, the chain may have removed this node: \
    see 'yilian governance nodes'
    已有 {1} 秒没有新区块：未连接 {2}。如果它们在运行，本节点可能已被移出该链：请查看“yilian governance nodes”

    no new block for {1} s: no link to {2}
    已有 {1} 秒没有新区块：未连接 {2}

    catching up: height {1} of {2}
    正在追赶：高度 {1}/{2}

    executing: {1} final blocks wait
    正在执行：{1} 个终局区块等待执行

    view {1} since {2} s: waits for {3}
    视图 {1} 已持续 {2} 秒：等待{3}

    {1} transactions wait and no block was made for {2} s
    {1} 笔交易在等待，已有 {2} 秒没有出块

    ordering {1} transactions
    正在排序 {1} 笔交易

    idle: nothing waits, newest block {1} s ago
    空闲：没有等待中的事项，最新区块产生于 {1} 秒前

    name 1 to {1} assets
    请给出 1 至 {1} 个资产

    no log has this position: go on after the last record
    日志中不存在该位置：请从最后一条记录之后继续

    use 1 to {1} bytes
    请使用 1 至 {1} 字节

    the newest block is {1}: ask for a height that a receipt names
    最新区块为 {1}：请使用回执中给出的高度

    no finalised header commits to this height yet: ask again
    尚无终局区块头覆盖此高度：请重试

    the node stops: submit the same transaction again later or to another node, it is executed \
    at most once
    节点正在停止：请稍后或向其他节点再次提交同一笔交易，它最多执行一次

    record {1} of the consensus journal cannot be read: {2}. {3}
    无法读取共识日志的记录 {1}：{2}。{3}

    what is stored cannot be read: {1}. If the next start says so too: {2}
    无法读取已保存的数据：{1}。如果下次启动仍然如此：{2}

    cannot sign: {1}
    无法签名：{1}

    more validators lied than the chain bears: {1}
    作恶的验证节点超过链所能容忍的数量：{1}

    a quorum came to another state at height {1} than this node: index root {2} and log root \
    {3}, here {4} and {5}. Compare this program's version with that of the others. If it is the \
    same, the data is wrong: {6}
    高度 {1} 上法定票数得出的状态与本节点不同：索引根 {2}、日志根 {3}，本节点为 {4}、{5}。请将本\
    程序的版本与其他节点比较。如果版本相同，则数据有误：{6}

    the chain has two histories: {1} signed both, at {2}, in view {3} of epoch {4}. An old copy \
    of their data was put back, or they lied. Keep the data directories of all validators. Let \
    their operators agree on one history ('yilian network status' shows each node's height); \
    nodes that have the other one start again without their data directory
    链出现了两段历史：{1} 在任期 {4} 的视图 {3}、{2} 对两者都签了名。原因是恢复了旧数据副本，或\
    它们作恶。请保留所有验证节点的数据目录，由其运维人员商定采用哪一段历史（“yilian network \
    status”显示各节点的高度）；采用另一段历史的节点须在没有数据目录的情况下重新启动

    the genesis document is not usable: {1}
    创世文件不可用：{1}

    the content of old blocks is in an archive, and {1} holds none: mount its disk, or take \
    'archive' out of node.json, and the node starts without that content
    旧区块的内容在归档中，而 {1} 中没有归档：请挂载其磁盘，或从 node.json 中删除 archive，节点将在没有这些内容的\
    情况下启动

    cannot open the key file {1}: {2}
    无法打开密钥文件 {1}：{2}

    the client API cannot be served: {1}
    无法提供客户端接口：{1}

    links to other nodes cannot be served: {1}
    无法提供与其他节点的连接：{1}

    move the data directory away and start the node without one: it fetches everything from the \
    other nodes, and votes again once that contradicts nothing. Do not put an older copy back. \
    If there is no other node, keep the directory: only its newest copy can replace it. \
    Set snapshotDistance to 0 in node.json first, or the node leaves the old history to others
    请移走数据目录，并在没有它的情况下启动节点：节点会从其他节点获取全部数据，待不产生矛盾时重新\
    投票。不要恢复旧副本。如果没有其他节点，请保留该目录：只有其最新副本可以代替它。\
    请先在 node.json 中将 snapshotDistance 设为 0，否则节点不保存较早的历史

    it is of suite {1}, the chain's is {2}: make one with 'yilian key create --suite {3}'
    属于密码套件 {1}，而本链使用 {2}：请用“yilian key create --suite {3}”创建

    the key of peer {1} is no public key of suite {2}: 'yilian governance nodes' shows it
    对端节点 {1} 的密钥不是密码套件 {2} 的公钥：可用“yilian governance nodes”查询

    submit the same transaction to another node: it is executed at most once
    请向其他节点提交同一笔交易：它最多执行一次

    the member's key or standing has just changed: sign with the key that is registered now
    该成员的密钥或状态刚刚变更：请用现在登记的密钥签名

    ask for 1 to {1} packets
    请查询 1 至 {1} 个报文

    message: {1}
    消息：{1}

    proposal {1} is for version {2} of the rules, which this program lacks: once it is in force \
    the node stops, install a newer release before
    提案 {1} 涉及规则版本 {2}，本程序不支持：生效后节点会停止，请提前安装新版本

    name a content of this record
    请指定该记录的内容

    this node serves chain {1}
    本节点服务于链 {1}

    the node's clock says {1}: sign the question again, and set the clock
    节点时钟为 {1}：请重新签署查询，并校准时钟

    no block has it yet, /v1/status says why: submit the same transaction again, here or to \
    another node, it is executed at most once
    尚未进入区块，原因见 /v1/status：请在此处或向其他节点再次提交同一笔交易，它最多执行一次

    submit the same transaction again later, or to another node
    请稍后或向其他节点再次提交同一笔交易

    percent-encode it as UTF-8
    请以 UTF-8 进行百分号编码

    give 64 hexadecimal digits
    请给出 64 位十六进制数字

    JSON: {1}
    JSON：{1}

    cut off
    被截断

    not a list of transactions
    不是交易列表

    not JSON
    不是 JSON

    give the height of the header that you have
    请给出已有区块头的高度

    ask for 1 to {1} headers
    请查询 1 至 {1} 个区块头

    use a path of docs/openapi.yaml, with every placeholder filled
    请使用 docs/openapi.yaml 中的路径，并填写所有占位符

    use the address, or name this host in 'hostNames' of the program's configuration
    请使用该地址，或将此主机加入程序配置的 hostNames

    send application/x-protobuf: a stream has no other form
    请发送 application/x-protobuf：数据流没有其他格式

    send application/x-protobuf or application/json and say which in Content-Type
    请发送 application/x-protobuf 或 application/json，并在 Content-Type 中注明

    send the message of this route as the body
    请在正文中发送该路径的消息

    send one {1} in the form that Content-Type names
    请按 Content-Type 注明的格式发送一个 {1}

    leave it out: {1} has no such field
    请省略：{1} 没有该字段

    give a whole number from 0 to {1} in decimal digits
    请给出 0 至 {1} 的十进制整数

    leave it out: this route has no such parameter
    请省略：该路径没有此参数

    try again later or at another node
    请稍后重试，或使用其他节点

    ask for application/x-protobuf and report this
    请改用 application/x-protobuf，并报告此问题

    send fewer and shorter header fields
    请减少或缩短请求头字段

    send an HTTP/1.1 request
    请发送 HTTP/1.1 请求

    give it once
    只能给出一次

    record {1} of the consensus journal cannot be read: {2}
    无法读取共识日志的记录 {1}：{2}

    the node cannot sign: {1}
    节点无法签名：{1}

    more validators lied than the chain can bear: {1}
    作恶的验证节点超过链所能容忍的数量：{1}

    the others executed height {1} to another state: {2}, here {3}
    其他节点在高度 {1} 得出另一状态：{2}，本节点为 {3}

    {1} more of {2}
    {2} 中的另外 {1} 个

    block {1}: {2}, since {3}
    区块 {1}：{2}，已持续 {3}

    the proposal of leader {1} in view {2}
    视图 {2} 中领导节点 {1} 的提议

    votes to {1} view {2}: {3} of {4} here, none of {5}
    视图 {2} 的 {1} 投票：已收到 {3}/{4}，缺少 {5}

    {1} (does not vote: its own status says why)
    {1}（不投票：原因见其自身状态）

    {1} (not linked)
    {1}（未连接）

    its header is not here
    本节点没有其区块头

    its parent is not here
    本节点没有其父区块

    batch {1} of {2} is not here
    本节点缺少 {2} 个交易批中的 {1}

    height {1} is not executed here
    本节点尚未执行高度 {1}

    {1}.{2} s
    {1}.{2} 秒

    asks for the newest state
    正在请求最新状态

    takes over the state of height {1}: {2} parts so far
    正在接收高度 {1} 的状态：已收到 {2} 部分

    does not vote, as its data may be older than its last vote: waits for {1}
    暂不投票，因其数据可能早于其最后一次投票：等待{1}

    a file never-voted in the home of {1} and of no other, and a restart there, as no quorum \
    remembers its votes. Do that only if {2}
    在 {1} 的主目录中（且仅在这些目录中）创建 never-voted 文件并重新启动，因为没有达到法定票数的\
    节点记得自己的投票。只有在{2}时才能这样做

    all other validators have all their data
    所有其他验证节点的数据都完整

    no newer data of a validator is left anywhere: what only lost data had is gone then. After a \
    restore, write the file with 'yilian node resume'
    任何地方都没有验证节点更新的数据：仅存在于丢失数据中的内容将无法恢复。从备份恢复后，请用“yilian node resume”写入该文件

    unreachable: {1}
    无法连接：{1}

    no answer in time
    未及时应答

    busy: try again after {1}
    繁忙：请在 {1} 后重试

    busy
    繁忙

    refused: {1}
    被拒绝：{1}

    no good answer: {1}
    应答不正确：{1}

    use at most {1} bytes
    最多使用 {1} 字节

    use 1 to {1} bytes without control characters
    请使用 1 至 {1} 字节，不含控制字符

    give milliseconds since 1970-01-01 UTC
    请给出自 1970-01-01 UTC 起的毫秒数

    name the content's schema
    请给出内容的格式

    name the schema's version
    请给出格式的版本

    use version {1}
    请使用版本 {1}

    leave it out unless REFUSED
    除 REFUSED 外请省略

    use 1 to {1} of a-z, 0-9, '.', '_' and '-'
    请使用 1 至 {1} 个字符：a-z、0-9、“.”、“_”和“-”

    use a status of the schema
    请使用该格式的状态

    a page has more than {1} documents
    一页超过 {1} 个文档

    {1} was delivered and is not known there
    {1} 已送达，但对方没有记录

    the outbox cannot be read or written: {1}
    无法读写发件箱：{1}

    the outbox has format {1}, this version knows {2}: use the version that wrote it
    发件箱格式为 {1}，本版本支持 {2}：请使用写入它的版本

    the outbox belongs to a lane from '{1}' to '{2}': use those names, or an empty store
    发件箱属于从“{1}”到“{2}”的通路：请使用这些名称，或换用空的存储

    the outbox is damaged: {1}
    发件箱已损坏：{1}

    no outcome of {1}
    没有 {1} 的处理结果

    no page of documents
    不是文档页

    {1} documents where {2} were asked for
    请求 {2} 个文档，却返回 {1} 个

    documents without a new cursor
    返回了文档，但没有新的游标

    a document that is none: {1}
    其中一项不是文档：{1}

    {1} was not settled as told
    {1} 没有按要求办结

    a refusal without a code
    拒绝时没有给出代码

    an empty answer
    空的应答

    the bytes are not a {1} in JSON: {2}
    这些字节不是 JSON 格式的 {1}：{2}

    {1} bytes; at most {2} are allowed
    {1} 字节；最多允许 {2} 字节

    {1} is '{2}', which is not what is configured here: compare names, keys and version of both \
    ends
    {1} 为“{2}”，与此处的配置不符：请核对两端的名称、密钥和版本

    the signature is not {1}'s over this, in answer to what was asked
    不是 {1} 对此应答的签名

    it does not open with the own sealing key: {1}
    无法用自己的加密密钥打开：{1}

    HTTP status {1}
    HTTP 状态 {1}

    url is '{1}': give http://host:port or https://host:port
    url 为“{1}”：请使用 http://host:port 或 https://host:port

    trustRoots is '{1}': {2}
    trustRoots 为“{1}”：{2}

    not submitted
    未提交

    no node
    没有节点

    it leads to {1}, which has no chain: name it in gateways instead
    通往没有链的 {1}：请改在 gateways 中给出

    its mechanism is {1}, this router's is {2}
    其加密机制为 {1}，而本路由使用 {2}

    the chain has no such channel
    本链没有该通道

    the terms no longer name {1}
    条款中已不再包含 {1}

    {1}: it must be of the chain's suite, {2}
    {1}：须使用本链的密码套件 {2}

    {1} is no usable genesis document: {2}
    {1} 不是可用的创世文件：{2}

    {1} is no address of a node: {2}
    {1} 不是节点地址：{2}

    the system of gateway {1}: {2}
    网关 {1} 的接入系统：{2}

    links to other routers cannot be served: {1}
    无法提供与其他路由的连接：{1}

    mechanism is {1}: use sm, intl or nist
    mechanism 为 {1}：请使用 sm、intl 或 nist

    {1}: it is {2}'s: name the key file of {3}
    {1}：属于 {2}：请给出 {3} 的密钥文件

    it is of suite {1}, {2} is needed: make one with 'yilian key create --suite {3}'
    属于密码套件 {1}，而需要 {2}：请用“yilian key create --suite {3}”创建

    {1}: refused where it went: {2}
    {1}：被目标方拒绝：{2}

    {1}: its outcome was not accepted: {2}
    {1}：其处理结果未被接受：{2}

    no node answers at {1} ({2}): start it, or name another in router.json
    {1} 没有节点应答（{2}）：请启动节点，或在 router.json 中指定其他节点

    reads the channel
    正在读取通道

    finds packets that wait to be settled
    正在查找待办结的报文

    about to ask
    即将查询

    waits for news
    等待新消息

    judges an answer
    正在核验应答

    lets another router go first
    让其他路由先行处理

    submits to its chain
    正在向本链提交

    packets timed out, and {1} has shown nothing since that time
    报文已超时，此后 {1} 没有提供任何消息

    malformed {1}: {2}
    {1} 格式错误：{2}

    answers something else: {1} is {2}
    答非所问：{1} 为 {2}

    content of packet {1}: {2}
    报文 {1} 的内容：{2}

    withheld: {1}
    未提供：{1}

    it has {1} bytes here, which is too much
    在此有 {1} 字节，超过上限

    it does not open
    无法打开

    it is not what the source committed to
    与来源链的承诺不符

    the record of re-encryption is not signed by its router
    重新加密的记录没有其路由的签名

    the record of re-encryption has another {1}
    重新加密的记录中 {1} 不同

    the node is too busy to tell what became of a call
    节点过于繁忙，无法告知调用的结果

    HTTP status {1}, {2}
    HTTP 状态 {1}，{2}

    the node is at height {1}, not at {2}
    节点位于高度 {1}，而不是 {2}

    the chain refuses the call: {1}
    链拒绝了调用：{1}

    packet {1}:{2} is no document: {3}
    报文 {1}:{2} 不是文档：{3}

    {1} was deposited and is not there
    {1} 已存入，但账本上没有

    packet {1}:{2} is missing
    缺少报文 {1}:{2}

    the node has no content of packet {1}:{2}
    节点没有报文 {1}:{2} 的内容

    packet {1}:{2} is sealed to a key of {3} that is not ours: settle it by hand
    报文 {1}:{2} 密封给 {3} 的密钥并非本方密钥：请手工办结

    the node gave other content of packet {1}:{2}
    节点给出的报文 {1}:{2} 内容不符

    a failure without a code: {1}
    失败时没有给出代码：{1}

    {1} has a value that cannot be read
    {1} 的值无法读取

    repair: {1}
    修复：{1}

    waits for a peer that has it
    等待拥有该区块的节点

    block {1} is damaged here: {2}
    区块 {1} 在本节点已损坏：{2}

    height {1} is damaged here beyond repair ({2}): start this node without its data directory
    高度 {1} 在本节点已损坏且无法修复（{2}）：请在没有数据目录的情况下启动本节点

    sign this request's own method, path, query and body
    请对本请求自身的方法、路径、查询参数和正文签名

    only members are told: say who asks ('--as MEMBER' or '--key FILE')
    仅向成员提供：请说明查询者（“--as MEMBER”或“--key FILE”）

    ask as a member whom it names, or as an auditor
    请以其中所列成员或审计员的身份查询

    write Yilian and a SignedQuery in Base64
    请写 Yilian 和 Base64 编码的 SignedQuery
    """
}
