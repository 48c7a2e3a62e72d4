extension Chinese {
  /// What several commands have, and what is wrong with arguments.
  static let usage = """
    The reason, for the voters.
    提案理由，供表决者参考

    Hours for voting, at block time.
    表决期限（小时），按区块时间计算

    One JSON document on standard output.
    在标准输出上输出一个 JSON 文档

    Drives a node with signed e-invoices; prints and writes a report.
    用已签名的电子票据对节点施加负载，显示并写出报告

    Records are made, sealed and signed before the clock starts. The load generator shares the \
    machine with the node: both are in the figures.
    计时开始前，记录已生成、密封并签名。负载发生器与节点在同一台机器上运行，两者的开销都计入结果\
    。

    Single signed records for each number of clients.
    每种客户端数量下逐条签名提交的记录数

    Single signed records sent over one stream.
    通过一个数据流发送的单独签名记录数。

    Concurrent clients that share the stream.
    共用该数据流的并发客户端数。

    Use --shared and --streamed from 0, --window 1 to 8192.
    --shared 和 --streamed 不得小于 0，--window 请使用 1 至 8192。

    Records sent as signed batches.
    以签名批次提交的记录数

    Records under one signature.
    每个签名包含的记录数

    Clients that send batches at once.
    同时提交批次的客户端数

    Bytes of the file sealed in each record.
    每条记录中密封文件的字节数

    Instead, offer single records at --rate for this many seconds.
    改为按 --rate 逐条提交记录，持续指定的秒数

    Records offered each second of a soak.
    持续负载测试中每秒提交的记录数

    --soak takes 1 to 86400 seconds, --rate 1 to 100000 records.
    --soak 为 1 至 86400 秒，--rate 为 1 至 100000 条记录。

    --clients is '{1}': use numbers from 1 to 1024.
    --clients 为“{1}”：请使用 1 至 1024 的数字。

    --batch-size is {1}: use 1 to 8192.
    --batch-size 为 {1}：请使用 1 至 8192。

    Use --payload 1 to 100000, --singles from 1, --batched from 0, --batch-clients 1 to 64.
    取值范围：--payload 1 至 100000，--singles 不小于 1，--batched 不小于 0，--batch-clients 1 \
    至 64。

    FILE.json: {"changes": [...]} in protobuf JSON, for every other change.
    FILE.json：protobuf JSON 格式的 {"changes": [...]}，用于其他各种变更

    yes or no.
    yes（赞成）或 no（反对）

    Files, ZIP archives, or folders with everything in them.
    文件、ZIP 压缩包，或包含全部文件的目录

    Lets another member read the sealed content.
    授权其他成员阅读密封内容

    The member who may read.
    获得授权的成员

    Revokes a member's right to read the sealed content.
    撤销成员阅读密封内容的授权

    The member who may no longer read.
    被撤销授权的成员

    The chain's genesis document.
    本链的创世文件

    --most is {1}: use 1 to {2}.
    --most 为 {1}：请使用 1 至 {2}。

    The network's folder, as 'yilian network create' created it.
    网络目录，由“yilian network create”创建

    Address of a node, e.g. http://127.0.0.1:7100 (with --genesis). Repeat it for others, which \
    are asked when one cannot answer.
    节点地址，例如 http://127.0.0.1:7100（与 --genesis 同用）；可重复给出其他节点，在前一个无法\
    应答时使用

    The chain's genesis document (with --node).
    本链的创世文件（与 --node 同用）

    Key file of the member who acts (with --node).
    操作成员的密钥文件（与 --node 同用）

    A former key file of the member; it opens what was sealed to it.
    该成员以前的密钥文件，用于打开当时密封给它的内容

    File with the passphrase of the key files.
    密钥文件的口令文件

    Maximum age of an answer, in seconds since its newest block. (default: {1})
    应答的最长时效：距其最新区块的秒数。（默认：{1}）

    The member who acts (with --dir).
    操作的成员（与 --dir 同用）

    Name the chain: either --dir DIR, or --node URL --genesis FILE.
    请指定链：使用 --dir DIR，或使用 --node URL --genesis FILE。

    --node needs --genesis FILE: answers are proven against it.
    --node 需要 --genesis FILE：应答要根据创世文件来证明。

    --timeout-seconds is {1}: use 1 to {2}, and no more than the channel's terms allow ('yilian \
    channel status').
    --timeout-seconds 为 {1}：请使用 1 至 {2}，且不超过通道条款允许的时间（见“yilian channel \
    status”）。

    The check code (校验码).
    校验码

    Shows the outcome of a transaction, and resubmits one whose answer was lost.
    查看交易的结果，重新提交未收到应答的交易

    Shows the outcome of a transaction, proven, or lists those whose outcome is not known.
    查看交易的结果，附证明；或列出结果未知的交易

    The transaction's id; without it, lists all that are kept.
    交易标识；不给出时列出所有保存的交易

    Submits the same transaction again; it takes effect only once.
    再次提交同一笔交易；只会生效一次

    The transaction's id; without it, submits all that are kept.
    交易标识；不给出时提交所有保存的交易

    Checks a proof file offline; exit code 0 only if everything in it is proven.
    离线核验证明文件；其中内容全部得到证明时退出码才为 0

    The proof, as 'yilian invoice trail --bundle' wrote it.
    证明文件，由“yilian invoice trail --bundle”写出

    The day of the posting (入账日期).
    入账日期

    Medical e-invoices on a ledger that proves every answer.
    医疗收费电子票据账本，每个应答都可证明

    --lang en or --lang zh, anywhere on the command line, chooses the language. Without it, \
    YILIAN_LANG or the system's locale does.
    可在命令行任意位置用 --lang zh 或 --lang en 选择语言；未给出时由 YILIAN_LANG 或系统区域设置\
    决定。

    Works for a member who has the chain's index key.
    为持有本链盲索引密钥的成员工作

    Says whom new records concern, if who recorded them could not.
    登记新记录的归属（上链者无法登记时使用）

    Opens each record that is sealed to this member and concerns nobody yet. What it cannot read \
    it names once and leaves to people. Several may run side by side; Ctrl-C ends it, and it goes \
    on from there when it is started again.
    打开密封给此成员且尚无归属的每条记录。无法读取的只提示一次，留给人工处理。可同时运行多个；按 Ctrl-C \
    结束，再次启动时从该处继续。

    The person's identity number.
    该人员的证件号码

    The unit's code.
    该单位的代码

    Name either the person with --person or the unit with --unit.
    请用 --person 指定人员，或用 --unit 指定单位。

    The institution's code.
    机构代码
    """
}
