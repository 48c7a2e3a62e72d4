extension Chinese {
  /// Postings at a place that locks invoices too.
  static let places = """
    pay only after the place named has acknowledged the posting
    请在所示接入系统确认入账后再支付

    send reports and comparisons over a channel to a place without a chain
    入账报告和对账请通过通往无链接入系统的通道发送

    Records time, amount and transaction number of the payment for a posting.
    登记一笔入账的支付时间、金额和交易流水号

    When the money left, e.g. 2026-03-02T10:15:00+08:00.
    款项付出的时间，如 2026-03-02T10:15:00+08:00

    The payment's transaction number (交易流水号).
    支付的交易流水号

    --time is '{1}': use a form like 2026-03-02T10:15:00+08:00
    --time 为“{1}”：请使用 2026-03-02T10:15:00+08:00 这样的格式

    recorded payment {1} for posting {2} of {3}
    已为票据 {3} 的入账 {2} 登记支付 {1}

    Asks the other end of a channel whether an invoice is authentic, and used already.
    向通道对端查验票据真伪及使用情况

    Seconds to wait for each answer.
    等待每次答复的秒数

    no answer: 'yilian packet show {1}' has the packet's status
    没有答复：可用“yilian packet show {1}”查看报文状态

    not authentic: amount or date differ (answer to packet {1})
    查验不符：金额或日期不一致（报文 {1} 的答复）

    the other end does not know {1} (answer to packet {2})
    对端没有票据 {1}（报文 {2} 的答复）

    authentic, but reversed (answer to packet {1})
    票据为真，但已冲红（报文 {1} 的答复）

    authentic (answer to packet {1})
    票据为真（报文 {1} 的答复）

    Compares postings with a place that locks invoices too, and reports lost ones again.
    与同样锁定票据的接入系统核对入账，并补报其丢失的入账

    Run it daily, as the member that the router sends reports as. It fails if the place disputes \
    a posting or does not answer.
    请以路由发送入账报告所用的成员身份每日运行。接入系统对入账有争议或未答复时，命令失败。

    The channel to the place.
    通往接入系统的通道

    Compare the postings that were reported within so many days.
    核对最近这些天内报告过的入账

    channel {1} leads to no place that takes invoice.post
    通道 {1} 的对端不是接收 invoice.post 的接入系统

    reported again: posting {1} of {2} by {3}
    已补报：{3} 对票据 {2} 的入账 {1}

    disputed: posting {1} of {2} by {3}
    有争议：{3} 对票据 {2} 的入账 {1}

    {1} compared, {2} reported again, {3} disputed, {4} without an answer
    已核对 {1} 笔，补报 {2} 笔，有争议 {3} 笔，未答复 {4} 笔

    the place did not answer: see 'yilian router status --why', and compare again
    接入系统未答复：请查看“yilian router status --why”，然后重新对账

    the place refuses postings that it had acknowledged: ask it who else reimbursed them
    接入系统拒绝了它曾确认的入账：请向其查明还有谁报销了这些票据

    settled
    已确认，可以支付

    not settled: {1}
    尚未确认：{1}

    paid {1} yuan at {2}, transaction {3}
    已于 {2} 支付 {1} 元，交易流水号 {3}

    packet {1}:{2} is under way
    报文 {1}:{2} 在途

    {1} refused it, and its origin has yet to free it
    {1} 已拒绝，尚待来源链释放

    {1} acknowledged it and now refuses it
    {1} 曾确认，现又拒绝

    waiting for {1}
    等待 {1}

    {1}; {2} must acknowledge postings
    {1}；入账须经 {2} 确认

    ALSO LOCKED AT
    同时锁定于

    PREFIX PLACE: postings of these invoices are settled only once this place without a chain \
    has acknowledged them. PLACE 'none' ends that.
    PREFIX PLACE：这些票据的入账须经该无链接入系统确认后方可支付。PLACE 为 none 时取消此要求

    nobody records invoices {1}…: see 'yilian register list'
    没有机构记录票据 {1}…：请查看“yilian register list”
    """
}
