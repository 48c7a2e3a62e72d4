extension PrintedForm {
  /// The built-in style as JSON; a copy is the start of a member's own.
  var style: String {
    switch self {
    case .invoice: Self.invoiceStyle
    case .settlement: Self.settlementStyle
    case .archive: Self.archiveStyle
    case .statement: Self.statementStyle
    }
  }

  private static let invoiceStyle = #"""
    {"width": 210, "height": 148, "margin": 8, "size": 3.1, "colour": "8A4318", "blocks": [
      {"cells": [
        {"text": "账本生成件"},
        {"text": "{title}", "width": 6, "size": 6.4, "align": "centre", "colour": "8A4318"},
        {"text": "{status}", "size": 4, "align": "right", "colour": "C01818"}]},
      {"cells": [
        {"text": "\n票据代码：{code}\n交款人统一社会信用代码：{payerMasked}\n交款人：{payerName}",
          "width": 11},
        {"text": "\n票据号码：{number}\n校验码：{checkCode}\n开票日期：{date}", "width": 4},
        {"text": "{qr}", "qr": 16.5, "width": 2, "align": "right"}]},
      {"each": "items", "across": 2, "frame": "box", "height": 34, "cells": [
        {"head": "项目名称", "text": "{name}", "width": 11},
        {"head": "数量/单位", "text": "{quantity}", "width": 6, "align": "right"},
        {"head": "金额（元）", "text": "{amount}", "width": 7, "align": "right"}, {}]},
      {"frame": "box", "cells": [
        {"text": "金额合计（大写）{totalInCapitals}", "width": 2}, {"text": "（小写）{total}"}]},
      {"frame": "box", "cells": [
        {"text": "\n其\n他\n信\n息", "width": 1.3, "align": "centre"},
        {"width": 12, "text": "业务流水号：{businessNumber}\n医疗机构类型：{institutionType}\n\#
    医保类型：{insuranceType}\n医保编号：{insuranceNumber}\n\#
    医保结算号：{payment.settlement}\n结算日期：{payment.settlementDate}"},
        {"width": 8, "text": "门诊号：{patientNumber}\n医疗类别：{medicalType}\n\#
    医保统筹基金支付：{payment.pooled}\n其他支付：{payment.other}\n\#
    个人账户支付：{payment.account}\n个人现金支付：{payment.cash}"},
        {"width": 6, "text": "就诊日期：{medicalDate}\n性别：{gender}\n\#
    个人自付：{payment.selfPaid}\n个人自费：{payment.selfFunded}"}]},
      {"when": "stayNumber", "frame": "box", "cells": [
        {"text": "住院号：{stayNumber}  病历号：{caseNumber}  住院科别：{department}", "width": 2},
        {"text": "住院时间：{admitted}—{discharged}"}]},
      {"each": "payment.furtherFunds", "across": 3, "frame": "box", "cells": [
        {"text": "{name}：{amount}"}]},
      {"when": "payment.unexplained", "frame": "box", "cells": [
        {"text": "未说明支付方式的金额：{payment.unexplained}"}]},
      {"when": "reverses", "frame": "box", "cells": [
        {"text": "红票，冲销原票据：{reverses}", "colour": "C01818"}]},
      {"cells": [
        {"text": "收款单位：{issuerName}\n单位代码：{issuerCode}", "width": 3},
        {"text": "复核人：{checker}"}, {"text": "收款人：{payee}"}]},
      {"when": "breakdown", "startsPage": true, "cells": [
        {"text": "医疗收费明细（电子）", "size": 5.6, "align": "centre"}]},
      {"when": "breakdown", "cells": [
        {"text": "所属电子票据代码：{code}\n交款人：{payerName}", "width": 2},
        {"text": "所属电子票据号码：{number}\n开票日期：{date}"}]},
      {"each": "breakdown", "frame": "grid", "cells": [
        {"head": "收费项目", "text": "{item}", "width": 22},
        {"head": "项目名称", "text": "{name}", "width": 54},
        {"head": "项目编码", "text": "{code}", "width": 44, "size": 2.6},
        {"head": "数量/单位", "text": "{quantity} {unit}", "width": 21, "align": "right"},
        {"head": "单价（元）", "text": "{price}", "width": 22, "align": "right"},
        {"head": "金额（元）", "text": "{amount}", "width": 23, "align": "right"}]}]}
    """#

  private static let settlementStyle = #"""
    {"colour": "1F4470", "blocks": [
      {"cells": [
        {"text": "账本生成件"},
        {"text": "{title}", "width": 5, "size": 7, "align": "centre", "colour": "1F4470"},
        {"text": "{status}", "size": 4, "align": "right", "colour": "C01818"}]},
      {"cells": [
        {"text": "\n定点医药机构名称：{settlement.institutionName}\n结算ID：{settlement.id}\n金额单位：元",
          "width": 7},
        {"text": "{key}", "qr": 18, "align": "right"}]},
      {"title": "基本信息", "fields": "settlement.person", "across": 2, "frame": "grid"},
      {"title": "结算信息", "fields": "settlement", "across": 2, "frame": "grid"},
      {"title": "凭证信息", "fields": "voucher", "across": 2, "frame": "grid"},
      {"title": "门诊慢特病诊疗信息", "fields": "chronicDiseases", "frame": "grid"},
      {"title": "诊疗信息", "fields": "stay", "across": 2, "frame": "grid"},
      {"title": "诊断", "fields": "diagnoses", "frame": "grid"},
      {"title": "手术及操作", "fields": "operations", "frame": "grid"},
      {"title": "重症监护", "fields": "intensiveCare", "frame": "grid"},
      {"title": "输血", "fields": "transfusions", "frame": "grid"},
      {"title": "医疗收费信息", "fields": "charges", "frame": "grid"},
      {"title": "基金支付", "fields": "settlement.funds", "frame": "grid"},
      {"title": "费用分担", "fields": "settlement.shares", "across": 3, "frame": "grid"},
      {"title": "费用明细", "each": "feeLines", "frame": "grid", "cells": [
        {"head": "项目名称", "text": "{name}", "width": 9},
        {"head": "医疗目录编码", "text": "{code}", "width": 9, "size": 2.6},
        {"head": "类别", "text": "{charge}", "width": 4},
        {"head": "等级", "text": "{grade}", "width": 2},
        {"head": "数量", "text": "{quantity}", "width": 2, "align": "right"},
        {"head": "单价", "text": "{price}", "width": 3, "align": "right"},
        {"head": "金额", "text": "{amount}", "width": 4, "align": "right"}]}]}
    """#

  private static let statementStyle: String = #"""
    {"margin": 16, "size": 3.4, "colour": "1F4E79", "blocks": [
      {"cells": [
        {"text": "账本生成件"},
        {"text": "{title}", "width": 5, "size": 8, "align": "centre"},
        {"text": "{status}", "size": 4, "align": "right", "colour": "C01818"}]},
      {"cells": [
        {"text": "\n编号：{key}\n接收单位：{recipient}\n数据来源：{source}", "width": 4},
        {"text": "\n险种：{insurance}\n所属期：{period}\n出具日期：{date}", "width": 3},
        {"text": "{key}", "qr": 18, "align": "right"}]},
      {"title": "明细", "each": "lines", "frame": "grid", "cells": [
        {"head": "科目", "text": "{label}", "width": 3},
        {"head": "科目代码", "text": "{item}", "width": 4},
        {"head": "笔数", "text": "{count}", "align": "right"},
        {"head": "金额（元）", "text": "{amount}", "width": 2, "align": "right"}]},
      {"title": "汇总", "each": "sums", "frame": "grid", "cells": [
        {"head": "科目", "text": "{label}", "width": 7},
        {"head": "笔数", "text": "{count}", "align": "right"},
        {"head": "金额（元）", "text": "{amount}", "width": 2, "align": "right"}]},
      {"cells": [{"text": "\n\n经办："}, {"text": "\n\n复核："}, {"text": "\n\n单位（盖章）："}]}]}
    """#

  private static let archiveStyle = #"""
    {"margin": 16, "size": 3.4, "colour": "7A2020", "blocks": [
      {"cells": [
        {"text": "账本生成件"},
        {"text": "电子档案著录单", "width": 5, "size": 8, "align": "centre"},
        {"text": "{status}", "size": 4, "align": "right", "colour": "C01818"}]},
      {"cells": [
        {}, {"text": "\n{file.title}", "width": 6, "size": 5, "align": "centre"},
        {"text": "{key}", "qr": 18, "align": "right"}]},
      {"when": "remark", "frame": "box", "cells": [{"text": "{remark}"}]},
      {"title": "著录信息", "fields": "file", "across": 2, "frame": "grid"},
      {"title": "参保人", "fields": "person", "across": 2, "frame": "grid"},
      {"title": "参保信息", "fields": "enrolments", "frame": "grid"},
      {"title": "缴费记录", "fields": "contributions", "frame": "grid"},
      {"title": "社保转移记录", "fields": "transfers", "frame": "grid"},
      {"title": "参保信息变更", "fields": "changes", "frame": "grid"},
      {"title": "其他信息", "fields": "further", "across": 2, "frame": "grid"},
      {"title": "文件目录", "each": "files", "frame": "grid", "cells": [
        {"head": "档号", "text": "{code}", "width": 2},
        {"head": "责任者", "text": "{author}", "width": 2},
        {"head": "题名", "text": "{title}", "width": 3}, {"head": "日期", "text": "{date}"}]},
      {"title": "文档目录", "each": "file.documents", "frame": "grid", "cells": [
        {"head": "题名", "text": "{title}", "width": 3},
        {"head": "计算机文件名", "text": "{name}", "width": 4},
        {"head": "格式", "text": "{format}"},
        {"head": "校验码", "text": "{digest}", "width": 5, "size": 2.6}]},
      {"title": "文档及其保存处", "each": "documents", "frame": "grid", "cells": [
        {"head": "文件名", "text": "{name}", "width": 4},
        {"head": "大小（字节）", "text": "{size}", "width": 2, "align": "right"},
        {"head": "保存处", "text": "{place}", "width": 3},
        {"head": "摘要", "text": "{digest}", "width": 5, "size": 2.6}]},
      {"title": "封装与移交", "fields": "package", "across": 2, "frame": "grid"},
      {"title": "原件所载电子签名（本件未作验证）", "fields": "package.signatures", "frame": "grid"},
      {"title": "所附原件", "each": "originals", "frame": "grid", "cells": [
        {"head": "附件名称", "text": "{name}", "width": 3},
        {"head": "大小（字节）", "text": "{size}", "align": "right"}]}]}
    """#
}
