internal import Documents

/// A record's certificate (存证证明): what a proof says as A4 pages, with the proof attached.
/// - Source: docs/spec/33-layout-files.md, rule Y14.
package struct ProofCertificate: Sendable {
  /// The header that the validators signed, and its chain.
  package struct Block: Sendable {
    let chain: (name: String, id: String)
    let height: UInt64
    let digest: String
    let timeMs: UInt64
    let signed: (votes: Int, validators: Int)

    package init(
      chain: (name: String, id: String), height: UInt64, digest: String, timeMs: UInt64,
      signed: (votes: Int, validators: Int)
    ) {
      (self.chain, self.height, self.digest) = (chain, height, digest)
      (self.timeMs, self.signed) = (timeMs, signed)
    }
  }

  /// The amounts with which the first page begins, and sentences about them.
  package typealias Money = (figures: [(label: String, yuan: String)], lines: [String])

  /// An entry of the history, in words.
  package typealias Act = (timeMs: UInt64, act: String, yuan: String, actor: String, height: UInt64)

  /// The entries, the oldest first, and the number of events in the proof that they stand for.
  package typealias Trail = (acts: [Act], events: Int, isComplete: Bool)

  package typealias Attachment = (name: String, text: String)

  /// The proof has all events; the pages need not.
  private static let eventsMax = 200

  private let record: (kind: String, key: String)
  private let money: Money
  private let facts: Worksheet
  private let trail: Trail
  private let block: Block
  private let issuer: String
  private let code: String
  /// Bad news about the record, which stands above everything else.
  package var alerts: [String] = []
  /// Names the origin of a copy.
  package var origin: String?

  /// - Parameters:
  ///   - facts: One row, under the names of its values. The first is the key, and is left out.
  ///   - trail: Empty if the proof has only the value.
  ///   - code: The text of the QR code.
  package init(
    of record: (kind: String, key: String), money: Money, facts: Worksheet,
    trail: Trail, in block: Block, issuer: String, code: String
  ) {
    (self.record, self.facts, self.trail) = (record, facts, trail)
    (self.block, self.issuer, self.code, self.money) = (block, issuer, code, money)
  }

  /// The pages in PDF. It blocks its thread.
  /// - Parameter comparing: The attachments with which files are compared with the record.
  package func pdf(proof: [UInt8], comparing: [Attachment]) throws(RenderingFault) -> [UInt8] {
    var style = try StyleReader.style(of: "certificate", in: nil, builtIn: Self.style)
    style.footer = "本件未加盖印章。纸面文字不是证明；证明是本文件的附件，请以核验页显示的内容为准。"
    let texts = comparing.map { NamedFile(name: $0.name, bytes: Array($0.text.utf8)) }
    let files = [NamedFile(name: "proof.bundle", bytes: proof)] + texts
    let font = try Typeface(path: style.font)
    let drawing = try Typesetter.draw(
      values(comparesOriginals: !comparing.isEmpty), in: style, font: font)
    return PDFWriter.file(drawing, font: try font.subset(drawing.scalars), originals: files)
  }

  private func values(comparesOriginals: Bool) -> Outline {
    let stated = zip(facts.columns, facts.rows.first ?? []).dropFirst().compactMap { column, cell in
      let text = Self.text(of: cell)
      return text.isEmpty ? nil : Outline(texts: ["name": column.heading, "value": text])
    }
    let events = trail.acts.suffix(Self.eventsMax).map { act in
      Outline(texts: [
        "time": Self.beijingTime(act.timeMs), "operation": act.act, "yuan": act.yuan,
        "actor": act.actor, "height": "\(act.height)",
      ])
    }
    let figures = money.figures.map { Outline(texts: ["name": $0.label, "value": $0.yuan]) }
    return Outline(texts: [
      "alerts": alerts.isEmpty ? nil : alerts.joined(separator: "\n"),
      "money": money.lines.isEmpty ? nil : money.lines.joined(separator: "\n"),
      "kind": record.kind, "key": record.key, "code": code, "issuer": issuer, "trail": trailWords,
      "time": Self.beijingTime(block.timeMs), "height": "\(block.height)", "digest": block.digest,
      "chain": block.chain.name, "chainID": block.chain.id, "votes": "\(block.signed.votes)",
      "validators": "\(block.signed.validators)", "blindings": comparesOriginals ? "yes" : nil,
      "shortened": events.count < trail.acts.count ? "\(events.count)" : nil, "origin": origin,
    ]).with("facts", .list(stated)).with("events", .list(events)).with("figures", .list(figures))
  }

  private var trailWords: String {
    guard trail.events > 0 else { return "所附证明不含轨迹" }
    return "所附证明含 \(trail.events) 条轨迹，\(trail.isComplete ? "一条不缺" : "更早的不在其中")"
  }

  private static func text(of cell: Worksheet.Cell) -> String {
    switch cell {
    case .text(let text): text
    case .number(let number, let decimals): decimals == 2 ? "\(Fen(rawValue: number))" : "\(number)"
    case .date(let date): "\(date)"
    case .time(let ms): minute(ms)
    }
  }

  /// A time as the pages have it.
  package static func beijingTime(_ ms: UInt64) -> String {
    minute(min(Int64(clamping: ms), .max - CalendarDate.zoneMs) + CalendarDate.zoneMs)
  }

  private static func minute(_ ms: Int64) -> String {
    let (days, minutes) = Int(ms / 60_000).quotientAndRemainder(dividingBy: 1_440)
    let clock = [minutes / 60, minutes % 60].map { $0.padded(to: 2, radix: 10) }
    return "\(CalendarDate(daysSince1970: days)) \(clock.joined(separator: ":"))"
  }

  private static let style = #"""
    {"margin": 18, "size": 3.4, "colour": "1F4470", "blocks": [
      {"cells": [{"text": "存 证 证 明", "size": 9, "align": "centre"}], "height": 18},
      {"when": "alerts", "frame": "box", "cells": [
        {"text": "{alerts}", "size": 5, "colour": "C01818"}]},
      {"cells": [
        {"text": "记录：{kind} {key}\n出具单位：{issuer}\n截至 {time}（北京时间），账本中有此记录。\n\#
    {validators} 家验证方中 {votes} 家签名。{trail}。", "width": 4, "size": 4},
        {"text": "{code}", "qr": 30, "align": "right"}]},
      {"when": "origin", "frame": "box", "cells": [{"text": "{origin}", "size": 4}]},
      {"title": "金额（元）", "each": "figures", "across": 2, "frame": "grid", "cells": [
        {"text": "{name}", "width": 5, "size": 4, "colour": "1F4470"},
        {"text": "{value}", "width": 4, "size": 5.5, "align": "right"}]},
      {"when": "money", "cells": [{"text": "{money}", "size": 4}]},
      {"title": "登记内容", "each": "facts", "across": 2, "frame": "grid", "cells": [
        {"text": "{name}", "width": 4, "size": 3, "colour": "1F4470"},
        {"text": "{value}", "width": 5}]},
      {"title": "账本", "frame": "box", "cells": [
        {"text": "链的名称\n链的指纹\n区块\n区块摘要"},
        {"text": "{chain}\n{chainID}\n{height}\n{digest}", "width": 7}]},
      {"title": "如何核验", "cells": [{"text": "把本 PDF 文件拖入核验页或离线核验文件，无须登录。\#
    请把显示的链指纹与公布的指纹比对。\n二维码只指明记录和区块，装不下证明；只有纸件时，请向出具单位索取 PDF 文件。"}]},
      {"when": "blindings", "cells": [{"text": "本件可比对原件：再把原件拖入核验页即可。"}]},
      {"title": "证明的范围", "cells": [
        {"text": "不证明登记的事属实，不证明之后没有变化，也不证明经办的是哪一个人（链只证明单位和岗位）。"}]},
      {"title": "附录：轨迹", "each": "events", "frame": "grid", "cells": [
        {"head": "时间", "text": "{time}", "width": 4},
        {"head": "事件", "text": "{operation}", "width": 6},
        {"head": "金额（元）", "text": "{yuan}", "width": 3, "align": "right"},
        {"head": "办理单位", "text": "{actor}", "width": 6},
        {"head": "区块", "text": "{height}", "width": 2, "align": "right"}]},
      {"when": "shortened", "cells": [{"text": "只印出最近 {shortened} 条。"}]}]}
    """#
}
