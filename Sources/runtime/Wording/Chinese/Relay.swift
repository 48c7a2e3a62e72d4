extension Chinese {
  /// Other chains: channels, packets, identities and routers.
  static let relay = """
    both ways at once, {1} packets each, {2} bytes of content:
    双向同时发送，每个方向 {1} 个报文，内容 {2} 字节：

    all sent after {1} s, all settled after {2} s
    {1} 秒后全部发送，{2} 秒后全部办结

    {1} packets/s delivered and acknowledged
    每秒送达并确认 {1} 个报文

    {1} blocks of {2}
    {2} 出块 {1} 个

    one at a time, {1} packets each way:
    逐个发送，每个方向 {1} 个报文：

    {1} to {2}
    {1} 到 {2}

    sent, until final and proven
    发送，直至终局并可证明

    p50 {1} ms
    p50 {1} 毫秒

    then received, final and proven
    随后接收，终局并可证明

    p50 {1} ms, p99 {2} ms
    p50 {1} 毫秒，p99 {2} 毫秒

    of that beyond the destination's own finality
    其中超出目标链自身终局的部分

    '{1}' cannot be called: use {2}
    不能调用“{1}”：请使用 {2}

    the arguments of {1} are not the JSON of a {2} ({3}): the contract's .proto file names its \
    fields
    {1} 的参数不是 {2} 的 JSON（{3}）：字段见该合约的 .proto 文件

    sent call {1} of {2}
    已发送对 {2} 的调用 {1}

    {1} is this chain's own genesis document: name another chain's
    {1} 是本链自己的创世文件：请指定另一条链的创世文件

    already trusted, revision {1}: use --again to trust it again
    已信任，信任版本 {1}：使用 --again 重新信任

    {1} does not trust {2} yet: run 'yilian chain link' there as well
    {1} 尚未信任 {2}：请在那里也运行“yilian chain link”

    {1} was founded more than {2} days ago: name one of its nodes with --chain-node, to trust \
    it from its newest header on
    {1} 创建于 {2} 天以前：请用 --chain-node 指定其节点，从最新的区块头开始信任

    {1}, revision {2}
    {1}，信任版本 {2}

    id
    标识

    trusted
    信任

    from epoch {1} on, above height {2} of {3}
    自任期 {1} 起，高度 {2}（{3}）以上

    expires
    过期

    when no header of it is known for {1} days
    {1} 天内没有获知其区块头时

    validators
    验证节点

    channel {1} leads to chain {2}, not to {3}: open one with another id
    通道 {1} 通往链 {2}，而不是 {3}：请用其他标识开通通道

    --release needs a member, a region and a purpose
    --release 需要成员、行政区划和用途

    --max-timeout-hours is {1}: use 1 to 8784 hours (366 days)
    --max-timeout-hours 为 {1}：请使用 1 至 8784 小时（366 天）

    --{1} is for channels to chains: with --place, give only --gateway
    --{1} 只用于通往其他链的通道：与 --place 同用时只需给出 --gateway

    channel {1} leads to {2}, not to {3}: open one with another id
    通道 {1} 通往 {2}，而不是 {3}：请用其他标识开通通道

    {1} has no chain: name the member who speaks for it with --gateway MEMBER
    {1} 没有链：请用 --gateway MEMBER 指定代表它的成员

    there is no channel {1} yet: name the other chain with --chain GENESIS, or a system without \
    one with --place NAME --gateway MEMBER
    还没有通道 {1}：请用 --chain GENESIS 指定另一条链，或用 --place NAME --gateway MEMBER 指定没\
    有链的系统

    --mechanism is '{1}': use sm, intl or nist
    --mechanism 为“{1}”：请使用 sm、intl 或 nist

    the keys of router {1} are not of the channel's mechanism {2}: make them with 'yilian key \
    create {3} --suite {4}'
    路由 {1} 的密钥不属于通道的加密机制 {2}：请用“yilian key create {3} --suite {4}”创建

    these terms are already in force
    这些条款已经生效

    there is no channel {1}: its absence is proven at {2}
    没有通道 {1}：已由{2}的状态证明

    good
    正常

    frozen
    已冻结

    closed by joint decision: nothing new is sent, and packets under way are settled
    已由联合决议关闭：不再发送新报文，在途报文仍会办结

    stalled: {1} contradicted itself and is no longer trusted; find out why, then renew the \
    trust with 'yilian chain link --again'
    停滞：{1} 自相矛盾，不再受信任；请查明原因，再用“yilian chain link --again”重新信任

    stalled: the newest known header of {1} is {2} old, and trusted for {3} days; renew the \
    trust with 'yilian chain link --again'
    停滞：{1} 已知最新的区块头距今 {2}，信任期为 {3} 天；请用“yilian chain link --again”重新信任

    stalled: {1} timed out {2} ago, and {3} has not reported its outcome
    停滞：{1} 已于 {2}前超时，{3} 尚未报告其处理结果

    stalled: {1} timed out {2} ago, and no router has proven its outcome
    停滞：{1} 已于 {2}前超时，尚无路由证明其处理结果

    stalled: the window of {1} packets is full
    停滞：{1} 个报文的窗口已满

    no router has brought a header of {1} for {2}
    已有 {2}没有路由送来 {1} 的区块头

    no router has brought a header of {1} yet
    尚无路由送来 {1} 的区块头

    packets sent from here and not settled: {1}; the oldest is {2} to {3}, which times out at \
    {4}
    从本链发出、尚未办结的报文：{1} 个；最早的是 {2}，发往 {3}，将于 {4} 超时

    packets from {1} not received here yet: {2}; the next one is {3}:{4}
    来自 {1}、本链尚未接收的报文：{2} 个；下一个是 {3}:{4}

    no node of {1} answers here: what waits there is not known
    {1} 没有节点应答：无法得知那里等待的报文

    sent
    已发送

    {1}, of which {2} not settled
    {1}，其中 {2} 个未办结

    received
    已接收

    {1}, of which {2} wait to be decided
    {1}，其中 {2} 个待决定

    follows
    跟踪

    {1} up to height {2} of epoch {3}, {4}, {5} ago, {6}
    {1}，至任期 {3} 的高度 {2}，{4}，{5}前，{6}

    why
    原因

    {1} s
    {1} 秒

    {1} min
    {1} 分钟

    {1} h
    {1} 小时

    {1} days
    {1} 天

    {1} here at height {2}, proven; under way as packet {3}: 'yilian packet trace {4}' shows \
    its way
    {1}，本链高度 {2}，已证明；报文 {3} 已发出：用“yilian packet trace {4}”查看其进程

    NOT PROVEN: the packet that was acknowledged is not on the ledger
    未能证明：节点确认过的报文不在账本上

    no new header of {1} is known: wait until a router carries a packet, or use --dir with a \
    folder that holds a router's key
    尚未获知 {1} 的新区块头：请等待路由传送报文，或用 --dir 指定存有路由密钥的目录

    {1} is not a statement: 'yilian identity statement' writes one
    {1} 不是身份声明：请用“yilian identity statement”生成

    {1} has revoked all versions there: use another member of this chain
    {1} 已在那里撤销了所有版本：请使用本链的其他成员

    signed by {1} in {2}: {3} accepts it on {4} with 'yilian identity recognise {5}'
    {1} 已签署 {2}：请 {3} 在 {4} 上用“yilian identity recognise {5}”接受

    {1} is about {2}: only that member can accept it
    {1} 是关于 {2} 的声明：只有该成员可以接受

    {1} is recognised as {2}
    {1} 已互认为 {2}

    chain {1} is not found: name it with --other DIR, or --other URL GENESIS
    未找到链 {1}：请用 --other DIR 或 --other URL GENESIS 指定

    statement
    身份声明

    version {1}
    版本 {1}

    member
    成员

    with key {1}
    密钥 {1}

    is
    互认为

    may call
    可调用

    valid
    有效期

    from {1} until {2}
    {1} 至 {2}

    member {1} of chain {2}, statements up to version {3}
    链 {2} 的成员 {1}，身份声明最高版本 {3}

    VERSION
    版本

    IS
    互认为

    MAY CALL
    可调用

    RECOGNISED
    互认时间

    VALID UNTIL
    有效期至

    revoked
    已撤销

    replaced
    已被取代

    key replaced
    密钥已更换

    not yet valid
    尚未生效

    in force
    有效

    {1} is chain {2}, the channel leads to {3}
    {1} 是链 {2}，而通道通往 {3}

    sent from here: {1}
    从本链发送：{1}

    received here: {1}
    本链接收：{1}

    PACKET
    报文

    MESSAGE
    报文类型

    BUSINESS KEY
    业务唯一键

    TIMES OUT
    超时时间

    packet {1} was not received here: its absence is proven at {2}
    本链没有接收报文 {1}：已由{2}的状态证明

    packet {1} was not sent from here: its absence is proven at {2}
    本链没有发送报文 {1}：已由{2}的状态证明

    a link that comes twice
    重复的任期链接

    the trail of {1} without its beginning
    {1} 的轨迹缺少开头

    a header proof without headers
    区块头证明中没有区块头

    the trail of {1}
    {1} 的轨迹

    the value of {1}
    {1} 的值

    header {1}
    区块头 {1}

    NOT PROVEN: the file lacks {1} on {2}
    未能证明：文件中缺少 {2} 上的{1}

    packet {1}: {2}, business key {3}, from {4} to {5}, times out at {6}
    报文 {1}：{2}，业务唯一键 {3}，从 {4} 到 {5}，将于 {6} 超时

    STEP
    步骤

    WHAT
    说明

    NOT TRUE
    不成立

    ({1} times)
    （{1} 次）

    on {1} at height {2}, {3} by {4}: {5}{6}
    {1}，高度 {2}，{4} 的 {3}：{5}{6}

    re-encrypted
    重新加密

    from {1} to {2}, by the router's clock
    从 {1} 到 {2}，按路由的时钟

    {1}, a router of {2} in the channel's terms, signed the record that it re-encrypted this \
    packet
    {2} 在通道条款中的路由 {1} 签署了重新加密该报文的记录

    the records lead from the ciphertext on {1} to the one on {2}
    各记录将 {1} 上的密文与 {2} 上的密文衔接起来

    blamed
    已归责

    {1}, router of {2}: {3}
    {2} 的路由 {1}：{3}

    its content did not open
    其内容无法打开

    its content was not what the source committed to
    其内容与来源链的承诺不符

    its record did not match what it brought
    其记录与所送内容不符

    fault {1}
    错误 {1}

    packet {1} was not sent from {2}: its absence is proven at {3}
    {2} 没有发送报文 {1}：已由{3}的状态证明

    because {1}
    原因：{1}

    decided
    已决定

    lapsed
    已失效

    acknowledged
    已确认

    failed
    失败

    timed out
    已超时

    compensated
    已补偿

    without content
    无内容

    content sealed in {1} to {2}
    内容以 {1} 密封给 {2}

    packet {1}: {2}
    报文 {1}：{2}

    header known
    获知区块头

    height {1} of {2}, which proves the packet
    {2} 的高度 {1}，可证明该报文

    the header that proved it on {1} is {2}'s own
    {1} 上用于证明的区块头确属 {2}

    it was received on {1} before its timeout
    在超时之前由 {1} 接收

    without effect: {1}
    无效果：{1}

    passed over after its timeout
    超时后已跳过

    its timeout has passed, so it will never be received
    已超时，不会再被接收

    waits; {1}:{2} is next
    等待中；下一个是 {1}:{2}

    not received
    未接收

    {1}; absence proven
    {1}；其不存在已证明

    the packet has the same bytes on both chains
    报文在两条链上逐字节相同

    {1} acknowledged the outcome that {2} recorded
    {1} 确认的结果与 {2} 的记录一致

    {1} compensated for the outcome that {2} recorded
    {1} 补偿所依据的结果与 {2} 的记录一致

    skipped
    已跳过

    packet
    报文

    state
    状态

    outcome
    处理结果

    from
    来自

    {1} on chain {2}
    {1}，链 {2}

    to
    发往

    message
    报文类型

    {1}, business key {2}
    {1}，业务唯一键 {2}

    times out
    超时时间

    policy
    策略

    purpose
    用途

    body
    正文

    content
    内容

    schema {1}, commitment {2}
    格式 {1}，承诺 {2}

    ciphertext
    密文

    none here
    本链没有

    opened by
    可开启者

    under way
    在途

    state {1}
    状态 {1}

    no effect
    无效果

    done
    完成

    waits for its recipient
    等待接收者决定

    {1}, at height {2} there
    {1}，对端高度 {2}

    {1}, answer {2}
    {1}，应答 {2}

    it was not received before its timeout
    在超时之前未被接收

    the channel does not take this type of message there
    对端的通道不接受此类报文

    its form, or the public part of the message, was not accepted
    报文格式或其公开部分未被接受

    its recipient is not a member there
    接收者不是对端链的成员

    its business key was used by an earlier packet there
    其业务唯一键已被对端较早的报文使用

    a packet of another chain arrived there under its name
    另一条链的报文以同一名称到达

    its content does not open, or is not what was committed to
    其内容无法打开，或与承诺不符

    its recipient refused it
    接收者已拒绝

    its recipient did not decide before its timeout
    接收者在超时之前没有决定

    its request was refused there
    其请求在对端被拒绝

    failure {1}
    失败 {1}

    all invoices
    全部票据

    chains {1} and {2} both record {3}, so that each could reimburse them: give each chain \
    ranges of its own ('yilian register list', 'yilian governance propose --give-invoices', \
    "registers" of a manifest)
    链 {1} 和 {2} 都记录{3}，可能在两条链上重复报销：请为每条链分配各自的号段（“yilian register \
    list”、“yilian governance propose --give-invoices”，或清单中的 "registers"）

    asked for at most {1} invoices from position {2} on, as packet {3}
    已请求从位置 {2} 起最多 {1} 张票据，报文 {3}

    {1} arrived; the next request starts at {2}
    已到达 {1} 张；下次请求从位置 {2} 开始

    {1} had no effect: {2}
    {1} 无效果：{2}

    the request is under way: see 'yilian packet trace {1}'
    请求已发出：请查看“yilian packet trace {1}”

    an invoice arrived with the impossible position {1}: name the start with --from
    收到位置为 {1} 的票据，而该位置不可能存在：请用 --from 指定起始位置

    {1} is no longer recognised
    已不再互认 {1}

    sent the revocation of statements up to version {1}
    已发送对版本 {1} 及以前的身份声明的撤销

    {1} was never recognised there: there is nothing to revoke
    {1} 从未在那里互认：没有可撤销的内容

    no router is up
    没有运行中的路由

    {1} has {2} bytes: send at most {3}
    {1} 有 {2} 字节：最多发送 {3} 字节

    sent packet {1} at height {2}
    已发送报文 {1}，高度 {2}

    {1} shared, {2} refused
    已共享 {1} 张，被拒绝 {2} 张

    {1} invoices were not shared: see the reasons
    {1} 张票据未共享：请查看其原因

    shared {1} {2}
    已共享 {1} {2}

    reported the status of {1} {2}
    已通报 {1} {2} 的状态

    chain {1} is not trusted
    链 {1} 不受信任

    {1} is not recognised here: proven at {2}
    {1} 未在本链互认：证明于{2}

    the node reports no member of another chain that was recognised here
    节点没有报告任何曾在本链互认的其他链成员

    the node ended its events before position {1}: ask again
    节点在位置 {1} 之前中止了事件：请重试

    system
    接入系统

    {1}, without a chain: nothing is proven there
    {1}，没有链：那里没有任何证明

    gateway
    网关成员

    between routers in {1}, opened here by {2}
    路由之间以 {1} 加密，在本链由 {2} 开启

    routers there
    对端路由

    channel
    通道

    {1}, closed
    {1}，已关闭

    messages
    报文类型

    window
    窗口

    {1} packets, each times out after {2} h at most
    {1} 个报文，每个最长 {2} 小时后超时

    {1} is a system without a chain: see 'yilian packet show {2}'
    {1} 是没有链的接入系统：请查看“yilian packet show {2}”

    name the other chain with --other DIR, or --other URL GENESIS
    请用 --other DIR 或 --other URL GENESIS 指定另一条链

    the two chains do not agree on packet {1}
    两条链关于报文 {1} 的记录不一致

    NOT PROVEN: {1} does not name a packet
    未能证明：{1} 没有给出报文名称

    NOT PROVEN: the two chains do not agree on packet {1}
    未能证明：两条链关于报文 {1} 的记录不一致

    NOT PROVEN: {1} has format {2}: this version reads format 1
    未能证明：{1} 的格式为 {2}：本版本读取格式 1

    NOT PROVEN: the part of {1} in {2}: {3}; check that {4} is the right genesis document
    未能证明：{2} 中 {1} 的部分：{3}；请检查 {4} 是否为正确的创世文件
    """
}
