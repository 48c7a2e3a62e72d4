extension Invoice {
  /// The invoice as XML in UTF-8 under the names of the national dialect, without signatures.
  ///
  /// A further fund for which that dialect has no element is a part of 其他支付.
  package var standardForm: [UInt8] {
    var form = StandardForm()
    form.group("EInvoice") { form in
      writeHead(to: &form)
      payment?.write(to: &form)
      for item in items {
        form.group("Item") { form in
          form.add("ItemCode", item.code)
          form.add("ItemName", item.name)
          form.add("ItemAmount", item.amount.yuan)
        }
      }
      for line in auxiliaryItems {
        form.group("AuxItem") { line.write(to: &$0, of: items[line.item]) }
      }
    }
    return Array(form.text.utf8)
  }

  /// Whether a parser without dialects of its own reads the same from the file.
  package var isOfNationalDialect: Bool { writing.dialectName == Dialect.nationalName }

  private func writeHead(to form: inout StandardForm) {
    form.add(.code, code)
    form.add(.number, number)
    form.add(.checkCode, checkCode)
    form.add(.name, name)
    form.add(.specimenCode, specimenCode)
    form.add(.supervisorAreaCode, supervisorAreaCode)
    form.add(.totalAmount, totalAmount)
    form.add(.issueDate, issueDate)
    form.add(.issueTime, issueTime)
    form.add(.issuerCode, issuer.code)
    form.add(.issuerName, issuer.name)
    form.add(.payerType, Dialect.national.payerTypes[payer.type]?.first)
    form.add(.payerIdentifier, payer.identifier)
    form.add(.payerName, payer.name)
    form.add(.relatedCode, related?.code)
    form.add(.relatedNumber, related?.number)
    form.add(.phone, phone)
    form.add(.gender, gender)
    form.add(.medicalType, medicalType)
  }
}

extension Invoice.Payment {
  fileprivate func write(to form: inout StandardForm) {
    var elements = Dialect.national.funds.sorted { $0.key < $1.key }
    var otherFen = other.rawValue
    for fund in furtherFunds {
      if let place = elements.firstIndex(where: { $0.value == fund.name }) {
        form.add(elements.remove(at: place).key, "\(fund.amount)")
      } else {
        otherFen &+= fund.amount.rawValue
      }
    }
    form.add(.settlementID, settlementID)
    form.add(.settlementDate, settlementDate)
    form.add(.pooledFund, pooledFund)
    form.add(.account, account)
    form.add(.cash, cash)
    form.add(.other, Fen(rawValue: otherFen))
    form.add("UnexplainedAmount", unexplained == .zero ? nil : "\(unexplained)")
    form.add(.selfPaid, selfPaid)
    form.add(.selfFunded, selfFunded)
  }
}

extension Invoice.AuxiliaryItem {
  fileprivate func write(to form: inout StandardForm, of item: Invoice.Item) {
    form.add("AuxItemRelatedCode", item.code)
    form.add("AuxItemRelatedName", item.name)
    form.add("AuxItemCode", code)
    form.add("AuxItemName", name)
    form.add("AuxItemUnit", unit)
    form.add("AuxItemQuantity", quantity?.description)
    form.add("AuxItemStd", price?.description)
    form.add("AuxItemAmount", amount.yuan)
  }
}

private struct StandardForm {
  private(set) var text: String = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"

  mutating func group(_ element: String, _ fill: (inout StandardForm) -> Void) {
    text += "<\(element)>\n"
    fill(&self)
    text += "</\(element)>\n"
  }

  mutating func add(_ field: Dialect.Field, _ value: (some CustomStringConvertible)?) {
    guard let element = Dialect.national.fields[field]?.first else { return }
    add(element, value?.description)
  }

  mutating func add(_ element: String, _ value: String?) {
    guard let value else { return }
    text += "<\(element)>"
    for scalar in value.unicodeScalars {
      switch scalar {
      case "\t", "\n": text.unicodeScalars.append(scalar)
      // A file of JSON can have characters that XML forbids.
      case "\u{0}"..."\u{1F}", "\u{FFFE}", "\u{FFFF}": text += " "
      default: text += scalar.escapedForXML
      }
    }
    text += "</\(element)>\n"
  }
}
