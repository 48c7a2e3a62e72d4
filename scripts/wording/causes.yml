# Codes whose messages the programs compose from the case at hand, so that no catalogue has one
# remedy for them. scripts/generate-reference lists them with these texts, in English and Chinese.
approval.declined:
  - "the question was not answered with yes: check the figures, and repeat the command"
  - 未对提问回答“是”：请核对数字后重新运行命令
approval.no_total:
  - "a step with many claims needs the sum that you checked: give it as --total, or at a desk as totalFen"
  - 批量办理须给出已核对的合计金额：请用 --total 给出，在工作台则用 totalFen
approval.no_version:
  - "a review, approval or confirmation needs the version that you checked: run 'show', and give its version as --based-on, or at a desk as version"
  - 审核、批准或确认须给出已核对的版本：请运行 'show'，并用 --based-on 给出其版本，在工作台则用 version
approval.other_total:
  - "the waiting claims make another sum than the one that you gave: look at them again"
  - 待办申报的合计与所给金额不符：请重新查看
archive.check_failed:
  - "the archive lacks a property: import its documents with --update, and check it again"
  - 档案未通过四性检测：请用 --update 补齐文件后重新检测
archive.folder_needed:
  - "the ledger has only the digests of some documents: run 'archive check' with --folder"
  - 账本只有部分文档的摘要：请运行 'archive check'，并用 --folder 给出原件
archive.too_large:
  - "the ledger has no room for all files: keep them in the archive system, and send keptElsewhere"
  - 账本放不下所有文件：请把原件存入档案系统，并给出 keptElsewhere
archive.unchecked:
  - "an archive is handed over only after a check of its present files: run 'archive check' first"
  - 档案的现有文件须经四性检测才能移交：请先运行 'archive check'
attribute.no_person:
  - "the file identifies no known person: run 'yilian KIND attribute --person', or run 'account tag' and retry"
  - 文件无法对应到已知人员：请运行 'yilian KIND attribute --person'，或运行 'account tag' 后重试
attribute.unconfirmed:
  - "the payer is matched only by phone or code: another member runs 'invoice confirm-payer'"
  - 仅凭手机号或人员编号匹配到交款人：请另一成员运行 'invoice confirm-payer'
chain.upgrade_needed:
  - "the chain lacks protocol version 4 or a safeguard, and this step waits for them: its governors run 'yilian chain upgrade'"
  - 本链未启用第 4 版规则，或有保障措施未开启，暂不能办理此步骤：请本链的治理代表运行 'yilian chain upgrade'
claim.above_bill:
  - "a stay is due more than five times its bill: check its row and the value of a point. If they are right, approve with --despite-differences, --institution and --reason"
  - 有病例的应付金额超过其医疗费总额的五倍：请核对该行和点值。确实无误的，加 --despite-differences、--institution 和 --reason 通过
claim.above_bills:
  - "the institution's claims of the year exceed 1.5 times its bills by more than 50,000 yuan: check the figures that they rest on. If they are right, approve with --despite-differences, --institution and --reason"
  - 该机构本年度的核定金额比其医疗费总额的 1.5 倍还多出 5 万元以上：请核对所依据的数字。确实无误的，加 --despite-differences、--institution 和 --reason 通过
claim.above_fund:
  - "the clearings together pass the fund that the value divided: publish a new plan, or approve with --despite-differences, --institution and --reason"
  - 各次清算合计超过了计算点值时分配的基金：请发布新方案，或加 --despite-differences、--institution 和 --reason 通过
claim.bed_days:
  - "a stay has more bed days than its papers state: import its row again, and claim again"
  - 有病例的床日多于其单据所载的天数：请重新导入该行，再重新申报
claim.care_waits:
  - "the province of care, or a channel on the way, cannot hold back a visitor's share: the named chain needs 'yilian chain upgrade', and a channel needs it at both ends. The province of care then runs 'month clear' and 'month approve' for this month"
  - 就医省或途经的通道无法暂缓支付异地患者的基金支付额：所指的链须运行 'yilian chain upgrade'，通道则须两端都运行。此后由就医省对本月运行 'month clear' 和 'month approve'
claim.debt_unclaimed:
  - "an earlier month was overpaid: claim that month again first, with 'month claim' or 'month clear'"
  - 以前月份有多付款：请先用 'month claim' 或 'month clear' 重新申报该月
claim.due_changed:
  - "the records do not give this adjustment, clearing or recovery now: follow the message, which mostly asks for 'month return' and then 'month claim'"
  - 按现有记录算不出这笔调整、清算或追回：请按提示办理，通常先运行 'month return'，再运行 'month claim'
claim.due_noted:
  - "a warning: people chose the figures of some stays, or a typed clearing differs from the records: see 'month show --stays'"
  - 提示：有病例的系数或点数由人工确定，或手工填报的清算与记录不符：请查看 'month show --stays'
claim.month_changed:
  - "settlements or debts changed after the claim: run 'month return', and then 'month claim'"
  - 申报后结算或欠款有变动：请运行 'month return'，再运行 'month claim'
claim.month_unread:
  - "the reviewer cannot read the month's settlements: act as a member who has the index key"
  - 审核人无法读取该月结算：请改用持有索引密钥的成员
claim.never_paid:
  - "the month takes back a late settlement that no month paid: make a further CLEARING. If that month's out-of-province settlements have changed too, first approve it with --despite-differences; the clearing then repays the hospital"
  - 本月扣回的迟到结算从未经月结支付：请再次清算。如该月异地结算也有变动，请先加 --despite-differences 通过，再由清算补付医院
claim.one_author:
  - "one member issued and confirmed the year's statement: refuse the claim, and have a second person confirm a new statement"
  - 年度对账单由同一成员下发并确认：请不予支付，并由第二人确认新的对账单
claim.other_sum:
  - "the other province claims a different sum: run 'month clear' again in both provinces"
  - 对方省份申报的金额不同：请两省都重新运行 'month clear'
claim.prepayment:
  - "a warning that shows a typed prepayment beside last year's bills: compare the two before you approve"
  - 提示手工填报的周转金及上年的医疗费总额：请在终审前比较
claim.recovery_repeated:
  - "an earlier RECOVERY without a basis may have collected the debt that this month deducts: unless both are due, annul that RECOVERY, or repay it by a MAKE_UP that has only a basis"
  - 本月扣回的欠款可能已由一笔未写依据的追回收回：除非两笔都应收，否则请撤销该追回，或用只写依据的补差退还
claim.recovery_undone:
  - "the clearing pays a RECOVERY back: check that the year's statement deducts that amount, then approve with --despite-differences"
  - 清算会退还已追回的款项：请核实年度对账单已扣除该金额，再加 --despite-differences 通过
claim.row_ended:
  - "a final group or finding has lapsed, or was replaced, in the institution's favour: import the missing row, or approve with --despite-differences, --institution and --reason"
  - 已确定的分组或扣款已失效或被替换，且对该机构有利：请导入缺少的行，或加 --despite-differences、--institution 和 --reason 通过
claim.settled_twice:
  - "two settlements may be of one treatment: revoke the repeated one, or give 'month claim' a reason with --distinct"
  - 两笔结算可能属于同一次治疗：请撤销重复的一笔，或在 'month claim' 中用 --distinct 给出理由
claim.settlement_noted:
  - "a warning that a settlement differs, or is unknown to its invoice's chain: look at it before you approve"
  - 提示某笔结算有差异，或票据来源链尚不知道该结算：请在终审前查看
claim.settlements_differ:
  - "settlements differ from their invoices: settle the difference, or approve with --despite-differences"
  - 结算与票据不符：请处理差异，或加 --despite-differences 通过
claim.share_unknown:
  - "the invoice's chain has not reserved a fund's share: wait for its answer, or run 'settlement upload'"
  - 票据来源链尚未预留基金支付额：请等待其答复，或运行 'settlement upload'
claim.stay_twice:
  - "two rows earn points for one visit: import them with the column 就诊ID, and claim again"
  - 两行为同一次就诊计算了点数：请带“就诊ID”列重新导入，再重新申报
claim.table_closed:
  - "the member cannot open a case table: its owner runs 'month claim' again, or 'statement add-reader'"
  - 该成员打不开病例表：请其保管方重新运行 'month claim'，或运行 'statement add-reader'
claim.typed_clearing:
  - "a typed clearing differs from what the institution's plan gives: run 'month claim YEAR', or approve it with --despite-differences, --institution and --reason"
  - 手工填报的清算与该机构方案算得的金额不符：请运行 'month claim YEAR'，或加 --despite-differences、--institution 和 --reason 通过
claim.value_changed:
  - "the records do not give the value of a point now: run 'publication value' again, have it approved, and claim the year again"
  - 按现有记录算不出该点值：请重新运行 'publication value'，经批准后重新申报该年度
compare.differs:
  - "an invoice and its settlement differ: replace the wrong one, or have two people accept or release the pair"
  - 票据与结算不符：请更换有误的一方，或由两人认可差异或解除关联
compare.not_reserved:
  - "the invoice's chain has not reserved a settlement's share: check the routers. If that chain cannot reserve, two people waive it with 'settlement decide' and 'confirm-decision'"
  - 票据来源链尚未预留该结算的基金支付额：请检查跨链路由。如该链不支持预留，请由两人用 'settlement decide' 和 'confirm-decision' 豁免
compare.unnamed:
  - "an invoice has a settlement's person and total, but neither cites the other: run 'settlement link', or have two people accept or release the pair"
  - 票据与结算的人员和总额相同，但互未引用：请运行 'settlement link'，或由两人认可或解除关联
connector.busy:
  - "the connector's mailbox cannot take the request: try again later"
  - 连接器的信箱暂时无法受理：请稍后重试
connector.envelope:
  - "the envelope cannot be used: compare the keys of router and connector"
  - 数字信封无法使用：请核对跨链路由与连接器的密钥
connector.unknown_path:
  - use one of the paths that the answer names
  - 请使用答复中列出的路径
desk.cannot_open:
  - "the content cannot be decrypted: check that the desk has its member's former keys, or ask the record's owner"
  - 内容无法解密：请确认工作台存有本成员的旧密钥，或联系记录所有者
desk.log_blocked:
  - "nothing reads the desk's log, so nothing was done: its operator must restart the log's reader"
  - 工作台的日志无人读取，本次请求未执行：请运维人员重启日志采集程序
desk.no_database:
  - "the desk cannot reach its database: check PostgreSQL, and repeat the request"
  - 工作台连不上数据库：请检查 PostgreSQL 后重试
desk.no_key_device:
  - "the device with the member's key failed: check it, and repeat the request with the same Idempotency-Key"
  - 存放本成员密钥的密码设备出现故障：请检查设备，再用同一个 Idempotency-Key 重试
desk.no_layout:
  - "the layout file cannot be made: correct what the answer names"
  - 无法生成版式文件：请按答复中的提示更正
desk.not_proven:
  - "a node's answer failed its proof: repeat the request, and tell the node's administrator if it fails again"
  - 节点的答复未通过验证：请重试；如仍失败，请通知节点管理员
desk.objection:
  - "the desk refused the step itself: follow the answer's remedy, and look up its field 'cause' on this page"
  - 工作台自行拒绝了这一步：请按答复中的处理办法办理，并在本页查找 cause 字段的错误码
desk.proxy_refused:
  - "a proxy before the nodes refused the desk's request: have its limit or its rules corrected, and repeat the request with the same Idempotency-Key"
  - 节点前的代理服务器拒绝了工作台的请求：请调整其大小限制或规则，再用同一个 Idempotency-Key 重试
fund.earlier_approval:
  - "the named claims were approved before the chain's upgrade, and fail today's checks: remove the cause and repeat the step, or use 'fund stop' and 'claim annulReview'. If a batch is named, end it with 'fund revoke', and put its claims into a new batch"
  - 所列申报在链升级之前已终审，但未通过现行检查：请消除原因后重试，或用 'fund stop' 止付并用 'claim annulReview' 撤销审核。所列的是批次的，请用 'fund revoke' 撤销，并把其中的申报编入新批次
fund.no_profile:
  - "the format cmb needs a bank profile: give it with --profile, or have a manager store it at the desk"
  - cmb 格式须有银行配置：请用 --profile 给出，或请管理岗在工作台保存
fund.no_table:
  - "the batch has no payee table that a reviewer can check: end it with 'fund revoke', and put its claims into a new batch"
  - 批次没有可供审核人核对的收款明细：请用 'fund revoke' 撤销，再把其中的申报编入新批次
fund.over_budget:
  - "a warning: the year's payments for a region's insured exceed that region's budget"
  - 提示：该地区参保人本年的拨付额已超出该地区的预算
governance.safeguard_off:
  - "the change turns a safeguard off, and every chain keeps all of them: leave that change out, or vote no on a proposal that has it"
  - 这项变更会关闭保障措施，而每条链都须开启全部保障措施：请去掉这项变更，或对含有它的提案投反对票
node.catching_up:
  - "the node is fetching blocks: wait, or ask another node"
  - 节点正在同步区块：请稍候，或改用其他节点
node.chain_stands:
  - "the chain makes no blocks: 'network status --why' says what it waits for"
  - 链已停止出块：请用 'network status --why' 查看原因
node.cut_off:
  - "the node reaches too few validators: ask another node, and check this one's links"
  - 节点连通的共识节点不足：请改用其他节点，并检查该节点的网络
node.not_registered:
  - "the chain does not register this node's key: have the governors add it, or ask another node"
  - 链上未登记该节点的密钥：请治理代表表决添加，或改用其他节点
packet.message_type:
  - "the other chain's channel does not carry this message type: correct the channel's terms"
  - 对方链的通道不支持此类报文：请更正通道条款
packet.unknown_recipient:
  - "the partner is no member of the other chain: correct rules.partners in desk.json"
  - 接收方不是对方链的成员：请更正 desk.json 中的 rules.partners
patient.busy:
  - "the patient's page has too many requests under way: try again in a second"
  - 参保人页面正在处理的请求过多：请一秒后重试
patient.closed:
  - "the request for consent is already answered, or has expired: the organisation must ask again"
  - 授权申请已答复或已过期：须由申请机构重新申请
patient.invalid:
  - "the named field has the wrong form: correct it"
  - 所指字段的格式不正确：请更正
patient.not_logged_in:
  - "the login is missing, or has expired: log in again"
  - 尚未登录或登录已过期：请重新登录
patient.not_verified:
  - "the identity check failed: check the name, identity number, phone number and SMS code"
  - 未通过身份核验：请核对姓名、证件号、手机号和验证码
patient.refused:
  - "the chain or the desk refused the step, and the desk's log has the cause: go to a counter in the region of insurance"
  - 链或工作台拒绝了该操作，原因见工作台日志：请到参保地的窗口办理
patient.too_many_attempts:
  - "this hour's attempts are used up: try again in an hour, or go to a counter"
  - 本小时的尝试次数已用完：请一小时后再试，或到窗口办理
patient.unavailable:
  - "the desk could not finish the request, and its log has the cause: try again in five seconds"
  - 工作台未能完成请求，原因见其日志：请五秒后重试
patient.unfit_records:
  - "the consent would cover no record, or more than 64: open the request again, or have the organisation ask for other days"
  - 授权范围内没有记录，或记录超过 64 条：请重新打开该申请，或请申请机构调整日期范围
patient.unknown:
  - "there is no such page, or no such request for this person: check the address"
  - 页面不存在，或没有发给本人的这份申请：请核对地址
provider.away:
  - "the identity provider cannot be reached, or answers 408, 429 or 5xx: try again later"
  - 核验机构无法连接，或返回 408、429、5xx：请稍后重试
provider.refused:
  - "the identity provider answers another 4xx: check the desk's token and the request"
  - 核验机构返回其他 4xx：请检查工作台的令牌和请求内容
provider.slow:
  - "the identity provider did not answer in time: try again, or raise timeoutSeconds"
  - 核验机构答复超时：请重试，或调大 timeoutSeconds
provider.wrong_answer:
  - "the identity provider's answer is malformed, too long, or about another check: tell its administrator"
  - 核验机构的答复格式有误、过长或不属于本次核验：请通知其管理员
publication.plan_noted:
  - "a warning about how a plan is read, such as a mean cost that it does not state: check that before you approve"
  - 提示方案的读取方式，如未写明的次均费用：请在批准前核对
record.unusable_file:
  - "the file was read, but is no record of this kind: the message says why"
  - 文件已读取，但不能作为此类记录：原因见提示
request.invalid_parameter:
  - correct the named parameter as the answer says
  - 请按答复更正所指的参数
router.chain_unavailable:
  - "the other router cannot read its own chain: tell its administrator if this lasts"
  - 对方路由读不到其所在的链：如持续出现，请通知其管理员
router.refused:
  - "the other router refused the request: the value has its reason"
  - 对方路由拒绝了请求：原因见字段值
router.unknown_channel:
  - "the other router does not serve this channel for you: compare both router.json files with the channel's terms"
  - 对方路由未向本路由提供该通道：请对照通道条款核对双方的 router.json
statement.not_calculated:
  - "a warning: the member may not read the inputs of this derived statement, so it was not calculated again"
  - 提示：该成员无权读取此对账单的计算依据，因此未重新计算
statement.not_released:
  - "no reviewer has released the list to that recipient: a reviewer repeats 'account aid --list', and then its issuer does"
  - 该名单尚未经审核人放行给此接收方：请审核人重复 'account aid --list'，再由下发人重复一次
statement.other_figures:
  - "the derived statement does not follow from its inputs: dispute it, and let its issuer issue it again"
  - 对账单与其计算依据不符：请提出异议，由出具方重新下发
statement.same_person:
  - "who issued a derived statement does not confirm it: ask another person, who gives their staff number"
  - 出具人不能确认自己出具的对账单：请另一人凭工号确认
statement.typed:
  - "a warning: the statement's figures were typed, so nothing calculates them again"
  - 提示：对账单的数字为手工填报，不会重新计算
sync.refused:
  - "the other chain refused the packet: 'packet trace' says why"
  - 对方链拒绝了报文：请用 'packet trace' 查看原因
