extension Chinese {
  /// What all commands say.
  static let common = """
    yilian: {1}
    yilian：{1}

    name the chain with --dir
    请用 --dir 指定链

    name the key file of the member with --key FILE
    请用 --key FILE 指定成员的密钥文件

    name the member who acts with --as MEMBER
    请用 --as MEMBER 指定操作的成员

    '{1}' is not a member with a key in {2}: use one of {3}
    {2} 中没有成员“{1}”的密钥：请使用以下成员之一：{3}

    name the key's passphrase with --passphrase-file FILE
    请用 --passphrase-file FILE 指定密钥的口令文件

    {1}: no node is named
    {1}：没有指定节点

    the passphrase in {1} does not open {2}
    {1} 中的口令无法打开 {2}

    {1} is not a usable key file: {2}
    {1} 不是可用的密钥文件：{2}

    see the contract's README
    见该合约的 README

    state of height {1} at {2}, header {3}
    高度 {1} 的状态，时间 {2}，区块头 {3}

    height {1}, {2}
    高度 {1}（{2}）

    {1} is not a transaction of this chain: {2}
    {1} 不是本链的交易：{2}

    the outcome of transaction {1} is not known; it may still take effect
    交易 {1} 的结果未知，仍可能生效

    'yilian transaction resume {1}' submits the same one again
    可用“yilian transaction resume {1}”再次提交同一笔交易

    check with 'yilian transaction show {1}' before you repeat it
    重复操作之前，请先用“yilian transaction show {1}”查询

    transaction {1} is not kept for a retry: {2}
    未能保存交易 {1} 以便重试：{2}

    the node at {1} does not answer
    {1} 的节点没有应答

    transaction {1} waits: {2}
    交易 {1} 正在等待：{2}

    '{1}' is not a transaction's id: use its 64 hexadecimal digits
    “{1}”不是交易标识：请使用其 64 位十六进制数字

    {1} has no outcome yet: it may be executed up to height {2}; 'yilian transaction resume \
    {3}' submits the same one again
    {1} 尚无结果：在高度 {2} 之前仍可能执行；可用“yilian transaction resume {3}”再次提交同一笔交\
    易

    TRANSACTION
    交易

    MEMBER
    成员

    UP TO HEIGHT
    有效至高度

    CALLS
    调用

    {1} and {2} more
    {1} 等，另有 {2} 个

    no transaction waits for its outcome
    没有等待结果的交易

    name the network with --dir, or the member's key with --key
    请用 --dir 指定网络，或用 --key 指定成员的密钥

    {1} is not in {2}: 'yilian transaction show {3}' shows whether it took effect
    {1} 不在 {2} 中：可用“yilian transaction show {3}”查看它是否已生效

    {1}.{2} was already done, proven at height {3}, transaction {4}
    {1}.{2} 此前已完成，证明于高度 {3}，交易 {4}

    {1}.{2} is done, proven at height {3}, transaction {4}
    {1}.{2} 已完成，证明于高度 {3}，交易 {4}

    NOT PROVEN: {1}: {2}
    未能证明：{1}：{2}

    NOT PROVEN: {1}
    未能证明：{1}

    PROVEN
    已证明

    header
    区块头

    height {1} of epoch {2}, {3}
    任期 {2} 的高度 {1}，{3}

    chain
    链

    {1} has the value given, after {2} events
    {1} 在 {2} 个事件之后的值如所示

    {1} does not exist
    {1} 不存在

    {1}: all {2} events of its history
    {1}：全部 {2} 个历史事件

    {1}: the newest {2} events of its history
    {1}：最近 {2} 个历史事件

    event {1} of {2} at {3}
    {2} 的事件 {1}，位置 {3}

    receipt of call {1} of {2} at {3}
    交易 {2} 中调用 {1} 的回执，位置 {3}

    nothing was rewritten since height {1}
    自高度 {1} 以来没有任何改写

    --lang is '{1}': use en or zh
    --lang 为“{1}”：请使用 en 或 zh

    {1}: {2}
    {1}：{2}

    {1}: {2} {3}
    {1}：{2}{3}

    {1}: {2}: {3}
    {1}：{2}：{3}

    {1}: {2}: {3}: {4}
    {1}：{2}：{3}：{4}

    {1}, {2}
    {1}，{2}

    {1}. {2}
    {1}. {2}
    """
}
