extension Chinese {
  /// What libraries say is wrong with files, keys, proofs and answers.
  static let faults = """
    chain {1} has both participants and participantsFile: use one
    链 {1} 同时给出了 participants 和 participantsFile：只能使用其一

    {1} '{2}' cannot be a folder's name: use 1 to 64 letters, digits, '-', '_' and '.', a \
    letter or digit first
    {1}“{2}”不能用作目录名：请使用 1 至 64 个字母、数字、“-”、“_”和“.”，以字母或数字开头

    {1} {2} is described twice
    {1} {2} 重复描述

    {1} is not a network folder: make one with 'yilian network create --dir {2}'
    {1} 不是网络目录：请用“yilian network create --dir {2}”创建

    {1} holds several chains: name one of them, {2}
    {1} 中有多条链：请指定其中之一，{2}

    {1} exists already: choose another folder or remove it
    {1} 已存在：请换用其他目录或将其删除

    cannot read {1}: {2}
    无法读取 {1}：{2}

    cannot write {1}: {2}
    无法写入 {1}：{2}

    {1} is malformed: {2}
    {1} 格式错误：{2}

    it is a folder
    这是一个目录

    {1} is missing
    缺少 {1}

    this process may open {1} files and needs {2}: raise the hard limit ('ulimit -Hn', or \
    LimitNOFILE of a systemd service)
    本进程可打开 {1} 个文件，而需要 {2} 个：请提高硬限制（“ulimit -Hn”，或 systemd 服务的 \
    LimitNOFILE）

    it is not a public key of this suite
    不是该密码套件的公钥

    it is not a private key of this suite
    不是该密码套件的私钥

    the key is of another kind: use one of {1}
    密钥种类不符：请使用 {1}

    {1} has {2} bytes instead of {3}
    {1} 有 {2} 字节，应为 {3} 字节

    it does not open with this key, or it was altered
    无法用此密钥打开，或内容已被改动

    the cryptographic library failed in {1}
    密码库执行 {1} 失败

    the passphrase does not open the key file
    口令无法打开该密钥文件

    this version reads format 1
    本版本读取格式 1

    the chain's suite is {1}
    本链的密码套件为 {1}

    the header is of another epoch
    该区块头属于另一任期

    the certificate is for another header
    该证书针对另一区块头

    the certificate is for another view
    该证书针对另一视图

    a signature has 64 bytes
    签名须为 64 字节

    validators are 0 to {1}
    验证节点编号为 0 至 {1}

    1 notarize, 2 nullify, 3 finalize
    1 为 notarize，2 为 nullify，3 为 finalize

    nullify names no parent and no block
    nullify 不指明父区块和区块

    it must have {1}
    须为 {1} 字节

    it must have 32 bytes
    须为 32 字节

    it is not a public key of suite {1}
    不是密码套件 {1} 的公钥

    name 1 to {1} validators, each once: {2}
    请给出 1 至 {1} 个验证节点，每个一次：{2}

    use 1 to {1} printable ASCII characters without blanks
    请使用 1 至 {1} 个可打印的 ASCII 字符，不含空格

    it is no genesis document ({1}): use the file that the chain was made from
    不是创世文件（{1}）：请使用创建该链时的文件

    use sm, intl or nist
    请使用 sm、intl 或 nist

    name 1 to 31 validators, each once: {1}
    请给出 1 至 31 个验证节点，每个一次：{1}

    name each organisation once
    每个机构只能给出一次

    name at most {1}
    最多给出 {1} 个

    name each member once
    每个成员只能给出一次

    name an organisation of this document
    请使用本文件中的机构

    at most 32 roles
    最多 32 个角色

    use the six digits of an administrative division, or nothing for everywhere
    请使用六位行政区划代码；不填表示不限地区

    {1} has {2} bytes; at most {3} are allowed
    {1} 有 {2} 字节；最多允许 {3} 字节

    the bytes are not a {1}: they are damaged or of another kind
    这些字节不是 {1}：已损坏或属于其他种类

    {1} is not in its canonical encoding: it has unknown or repeated fields
    {1} 不是规范编码：含有未知或重复的字段

    {1} has field {2} more than {3} times, which is not allowed
    {1} 的字段 {2} 超过允许的 {3} 次

    {1} is '{2}': {3}
    {1} 为“{2}”：{3}

    name each signer once, ascending, with one signature each
    签署者须按升序给出，每个一次，各有一个签名

    a receipt has an outcome
    回执须有结果

    use {1} to {2}
    请使用 {1} 至 {2}

    leave out the slash
    请去掉斜杠

    name the gateway member, and nobody else
    只给出网关成员，不要给出其他成员

    leave it out: no routers exchange content with a place
    请省略：路由不与没有链的接入系统交换内容

    name none: a place has no routers
    请不要给出：没有链的接入系统没有路由

    a chain id has 32 bytes
    链标识须为 32 字节

    a channel leads to another chain
    通道须通往另一条链

    name 1 to {1} types, each once
    请给出 1 至 {1} 种类型，每种一次

    name 1 to {1} members, each once
    请给出 1 至 {1} 个成员，每个一次

    say in 1 to {1} bytes what the contents are for
    请用 1 至 {1} 字节说明内容的用途

    name at most {1} routers, each name and each key once
    最多给出 {1} 个路由，名称和密钥均不得重复

    a validator's own transaction has at most {1} bytes
    验证节点自己的交易最多 {1} 字节

    a validator by itself calls {1}.{2}, once and without attachments; sign as a member
    验证节点自己只能调用一次 {1}.{2}，且不带附件；其他调用请以成员身份签名

    give each observer a name and a key that no other node has
    每个观察节点的名称和密钥须与其他节点不同

    name each range once and no other chain, at most {1} ranges
    每个号段只能给出一次，且不得给出其他链，最多 {1} 个号段

    use {1}
    请使用 {1}

    use how names of this kind begin, in printable ASCII characters
    请给出此类名称的开头，使用可打印的 ASCII 字符

    name an organisation of this chain
    请使用本链的机构

    leave it out: an organisation has a successor on its own chain
    请省略：机构的后继机构须在同一条链上

    the state has no registry: begin from genesis
    状态中没有注册表：请从创世文件开始

    this version reads format {1}
    本版本读取格式 {1}

    no chain has so many
    没有链达到这样的数量

    the chain has version {1} of the rules from here on, and this program knows them up to \
    version {2}: install a release that has them and start the node again; its data is whole
    从此处起本链使用规则版本 {1}，而本程序最高支持版本 {2}：请安装支持该版本的程序并重新启动节点\
    ；其数据完好

    use 1 to {1} bytes that name this submission
    请用 1 至 {1} 字节标识本次提交

    use independent or all-or-nothing
    请使用 independent 或 all-or-nothing

    put 1 to {1} calls under one signature
    一个签名须包含 1 至 {1} 个调用

    the calls name {1}: send each once, in the calls' order
    各调用共指明 {1} 个附件：请按调用顺序逐个发送，每个一次

    an attachment has at most {1} bytes
    附件最多 {1} 字节

    the content sent does not have this digest: send the content that was signed
    所发送内容的摘要与此不符：请发送已签名的内容

    at most {1} bytes; larger content goes into an attachment
    最多 {1} 字节；更大的内容请放入附件

    a call has at most {1} attachments
    一个调用最多 {1} 个附件

    this node reads format 1
    本节点读取格式 1

    a signature has 64 bytes (r and s, 32 each, or Ed25519's encoding), never DER
    签名须为 64 字节（r 和 s 各 32 字节，或 Ed25519 编码），不得使用 DER

    a value's path has no leaf of its own
    值的路径没有自己的叶

    the other leaf has no key and value of 32 bytes
    另一叶没有 32 字节的键和值

    the newest is event {1}, here are {2} events
    最新事件为 {1}，而此处有 {2} 个事件

    a log record of kind {1}
    {1} 类日志记录

    headers that prove one with a certificate of its own
    用于证明本身已有证书的区块头

    no older header
    没有较早的区块头

    it has no certificate
    它没有证书

    a list of {1} headers
    {1} 个区块头的列表

    no header after it has a certificate
    其后的区块头都没有证书

    bundle format {1}; this version reads format 1
    证明包格式为 {1}；本版本读取格式 1

    the bundle proves nothing
    证明包中没有任何证明

    {1} links between epochs
    {1} 个任期链接

    the link before is of epoch {1}
    前一个链接属于任期 {1}

    links to epoch {1}, a header of {2}
    链接通往任期 {1}，而区块头属于任期 {2}

    a page that continues no trail
    没有可延续的轨迹的分页

    an item without a proof
    缺少证明的项目

    the proof is malformed: {1}
    证明格式错误：{1}

    it is of chain {1}, the genesis document's is {2}
    属于链 {1}，而创世文件属于链 {2}

    its header names validators that the genesis document does not lead to
    其区块头所指的验证节点不能由创世文件推出

    its header is of epoch {1}, the links lead to epoch {2}
    其区块头属于任期 {1}，而链接通往任期 {2}

    the link from epoch {1} to the next is broken: {2}
    从任期 {1} 到下一任期的链接不成立：{2}

    header {1} does not follow from the one before
    区块头 {1} 与前一个不衔接

    its header contradicts itself: {1} is {2}
    其区块头自相矛盾：{1} 为 {2}

    its header is not finalised: {1}
    其区块头尚未终局：{1}

    {1} is not in the index as claimed
    {1} 在索引中与所称不符

    it does not show that {1} is absent
    未能证明 {1} 不存在

    the value of {1} is not the one the ledger commits to
    {1} 的值与账本所承诺的不符

    the trail of {1} is broken at event {2}: {3}
    {1} 的轨迹在事件 {2} 处中断：{3}

    the record is not in the operation log at position {1}
    操作日志的位置 {1} 没有该记录

    the log at height {1} does not begin with the log at height {2}
    高度 {1} 的日志并非以高度 {2} 的日志开头

    it is about {1}, asked was {2}
    内容关于 {1}，而查询的是 {2}

    it proves the state of height {1}, asked was at least {2}
    证明的是高度 {1} 的状态，而要求至少为 {2}

    an asset's name is longer than {1} bytes
    资产名称超过 {1} 字节

    an asset's name with control characters
    资产名称含有控制字符

    {1} of {2} digests
    {2} 个摘要中有 {1} 个

    {1} with a digest of {2} bytes
    {1} 的摘要为 {2} 字节

    {1} events cannot come before it
    它之前不可能有 {1} 个事件

    it is of {1}
    它属于 {1}

    it is event {1}
    它是事件 {1}

    it does not follow from the event before
    它与前一事件不衔接

    it is not what event {1} follows from
    它不是事件 {1} 的前一事件

    it is not the newest on the ledger
    它不是账本上最新的事件

    no link leads to this epoch
    没有链接通往该任期

    cannot open {1}: {2}
    无法打开 {1}：{2}

    the device is full: {1}. Free space and start the node again; nothing is lost
    设备已满：{1}。请释放空间并重新启动节点；数据没有丢失

    the database is damaged: {1}
    数据库已损坏：{1}

    the database failed: {1}
    数据库操作失败：{1}

    another version wrote the data directory, in another format: go on with the programs that \
    wrote it, and read 'Format changes' in CHANGELOG.md
    数据目录由其他版本以其他格式写入：请继续使用写入它的程序，并阅读 CHANGELOG.md 中的“Format changes”

    the data directory belongs to chain {1}, the genesis document to {2}: use that chain's \
    genesis document, or another data directory
    数据目录属于链 {1}，而创世文件属于链 {2}：请使用该链的创世文件，或换用其他数据目录

    the stored ledger contradicts itself: {1} at {2} should be {3}, is {4}
    保存的账本自相矛盾：{2} 处的 {1} 应为 {3}，实际为 {4}

    block {1} does not follow: {2} should be {3}, is {4}
    区块 {1} 不衔接：{2} 应为 {3}，实际为 {4}

    the stored ledger is incomplete: no {1} at {2}
    保存的账本不完整：{2} 处缺少 {1}

    the stored ledger is damaged: {1} at {2}: {3}
    保存的账本已损坏：{2} 处的 {1}：{3}

    the archive with the content of old blocks is missing
    缺少保存旧区块内容的归档

    {1} is not available here
    此处没有 {1}

    {1} is not held here: this node holds the ledger from height {2} on
    此处没有保存 {1}：本节点保存高度 {2} 起的账本

    no address of that host is known
    找不到该主机的地址

    connection refused
    连接被拒绝

    connection reset
    连接被重置

    no route to that host
    没有到该主机的路由

    no such address
    没有该地址

    the stream has ended
    数据流已结束

    the stream is not a list of answers
    该数据流不是应答列表

    an event is not a feed item
    某事件不是事件流中的项目

    no node answers at {1} ({2}): start it, or name another with --node
    {1} 没有节点应答（{2}）：请启动节点，或用 --node 指定其他节点

    the node at {1} did not answer in time: see 'yilian network status --why'
    {1} 的节点未及时应答：请查看“yilian network status --why”

    {1}: {2} is '{3}': {4}
    {1}：{2} 为“{3}”：{4}

    the node does not speak this protocol ({1}): is it a Yilian node of this version?
    对方使用的不是本协议（{1}）：它是此版本的医链节点吗？

    the node's answer is NOT PROVEN: {1}. Do not use it; ask another node
    节点的应答未能证明：{1}。请勿使用，并查询其他节点

    the newest header that the node proves, {1}, is {2} s old; --max-age allows {3} s: the node \
    hides newer ones, the chain has stopped ('yilian network status --why'), or this machine's \
    clock is wrong
    节点能证明的最新区块头（高度 {1}）距今 {2} 秒，而 --max-age 允许 {3} 秒：可能是节点隐瞒了更\
    新的区块头、链已停止出块（见“yilian network status --why”），或本机时钟不准

    cryptography failed: {1}
    密码运算失败：{1}

    send at most {1} bytes
    最多发送 {1} 字节

    /v1/events does not answer with an event stream
    /v1/events 返回的不是事件流

    not of the form http://host:port or https://host:port
    不是 http://host:port 或 https://host:port 的形式

    {1}: the answer is not a {2}
    {1}：应答不是 {2}

    the answer has more than {1} bytes
    应答超过 {1} 字节

    HTTP status {1} without a problem
    HTTP 状态 {1}，没有说明问题

    act as a member who has the chain's index key, or have it given to this one: 'yilian \
    governance propose --give-index-key'
    请以持有本链盲索引密钥的成员操作，或将该密钥授予此成员：“yilian governance propose \
    --give-index-key”

    the node ended its events
    节点中止了事件

    no key of this content is wrapped to {1}: ask the owner
    该内容没有封装给 {1} 的密钥：请联系所有者

    the key that {1} wrapped for {2} does not open the content: ask {3} to revoke and authorise \
    again
    {1} 为 {2} 封装的密钥无法打开内容：请 {3} 撤销后重新授权

    the node sent something else than content {1}
    节点发送的不是内容 {1}

    the content is not what was committed to on the ledger
    内容与账本上的承诺不符

    an event has more than {1} bytes
    某事件超过 {1} 字节

    the secrets are not those of the public keys
    其中的私钥与公钥不匹配

    it is longer than {1} bytes
    超过 {1} 字节

    its version is not {1}; a newer program may read it
    其版本不是 {1}；较新的程序可能可以读取

    its suite is not known
    其密码套件未知

    its kdf is not {1}
    其 kdf 不是 {1}

    its kdf asks for more work than is allowed
    其 kdf 要求的计算量超过允许范围

    it is not written as this program writes it
    与本程序写出的格式不同

    the line '{1}' is missing
    缺少“{1}”一行

    '{1}' is not a number
    “{1}”不是数字

    '{1}' has not the hexadecimal digits it needs
    “{1}”的十六进制位数不符

    private key of {1}
    {1} 的私钥

    a name has 1 to {1} bytes and no control characters
    名称须为 1 至 {1} 字节，不含控制字符

    <{1} secret bytes>
    <{1} 个机密字节>

    a closed part is there, or its digest of 32 bytes
    应给出封闭部分，或其 32 字节的摘要

    {1} is no record
    {1} 不是记录

    the chain's index key was replaced just now: repeat the command
    本链的盲索引密钥刚刚更换：请重新执行命令

    the newest index key does not open this former one: ask who proposed it
    最新的盲索引密钥打不开此旧密钥：请询问提案者

    only who got the invoice from another chain refuses its file
    只有从其他链收到该票据的成员才能拒收其文件

    the file is sealed to a former key of this member: name it with --former-key
    文件密封给此成员的旧密钥：请用 --former-key 指定

    nothing reads contents of {1}
    无法读取 {1} 的内容

    give the first index key, of generation 0, to at most {1} members
    第一个盲索引密钥的代次为 0，请最多授予 {1} 个成员

    the file is of another invoice
    该文件属于另一张票据

    the file has no identity number: use 'yilian invoice attribute --person'
    文件中没有证件号码：请使用“yilian invoice attribute --person”

    started at position {1} of the log
    从日志位置 {1} 开始

    said whom {1} records concern
    已登记 {1} 条记录的归属

    {1} is left: {2}
    {1} 留待人工处理：{2}

    {1}: trying again in {2} s
    {1}：{2} 秒后重试

    stopped at position {1} of the log
    停止于日志位置 {1}

    {1} has no digest of its document
    {1} 没有其文件的摘要

    the file has no identity number of the insured person
    文件中没有参保人的证件号码

    {1} does not open: {2}
    {1} 无法打开：{2}

    {1} opens with the new passphrase
    {1} 已改用新口令
    """
}
