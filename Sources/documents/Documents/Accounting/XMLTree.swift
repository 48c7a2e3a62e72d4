internal import CLibXML2

/// Owns a tree of libxml2 that elements are added to: what is there already stays as it is.
struct XMLTree: ~Copyable {
  /// An element of the tree, which it must not outlive.
  struct Element {
    fileprivate let node: xmlNodePtr
  }

  private let document: xmlDocPtr
  let root: Element

  /// Reads a text that `Document` has read before, and that is thus free of declarations.
  /// - Returns: `nil` for a text that is not well-formed.
  init?(_ text: [UInt8]) {
    xmlInitParser()
    let text = XMLReader.withoutDeclaration(text)
    let options =
      XML_PARSE_NONET.rawValue | XML_PARSE_NOERROR.rawValue | XML_PARSE_NOWARNING.rawValue
      | XML_PARSE_IGNORE_ENC.rawValue
    let parsed = text.withUnsafeBufferPointer { text in
      text.withMemoryRebound(to: CChar.self) { text in
        xmlReadMemory(
          text.baseAddress, Int32(clamping: text.count), nil, "UTF-8", Int32(options))
      }
    }
    guard let parsed else { return nil }
    guard let root = xmlDocGetRootElement(parsed) else {
      xmlFreeDoc(parsed)
      return nil
    }
    document = parsed
    self.root = Element(node: root)
  }

  deinit {
    xmlFreeDoc(document)
  }

  /// The elements of a name directly below the root, whatever their prefix.
  func elements(named name: String) -> [Element] {
    var elements: [Element] = []
    var next = root.node.pointee.children
    while let node = next {
      if node.pointee.type == XML_ELEMENT_NODE, String(cString: node.pointee.name) == name {
        elements.append(Element(node: node))
      }
      next = node.pointee.next
    }
    return elements
  }

  /// The namespaces that the root declares.
  var namespaces: [String] {
    var namespaces: [String] = []
    var next = root.node.pointee.nsDef
    while let space = next {
      if let address = space.pointee.href { namespaces.append(String(cString: address)) }
      next = space.pointee.next
    }
    return namespaces
  }

  /// Declares a namespace at the root, for texts that use its prefix.
  func declare(_ namespace: String, prefix: String) {
    if xmlSearchNs(document, root.node, prefix) == nil { xmlNewNs(root.node, namespace, prefix) }
  }

  /// Adds an element in a namespace that the root declares, or will declare under the prefix.
  @discardableResult
  func add(
    _ name: String, to parent: Element, namespace: String, prefix: String, text: String? = nil,
    attributes: KeyValuePairs<String, String> = [:]
  ) -> Element? {
    let space =
      xmlSearchNsByHref(document, root.node, namespace) ?? xmlNewNs(root.node, namespace, prefix)
    guard let node = xmlNewTextChild(parent.node, space, name, text) else { return nil }
    for (name, value) in attributes { xmlSetProp(node, name, value) }
    return Element(node: node)
  }

  /// Replaces what an element has inside.
  func set(_ text: String, of element: Element) {
    xmlNodeSetContent(element.node, nil)
    xmlNodeAddContent(element.node, text)
  }

  func attribute(_ name: String, of element: Element) -> String? {
    var next = element.node.pointee.properties
    while let attribute = next {
      if String(cString: attribute.pointee.name) == name,
        let text = attribute.pointee.children?.pointee.content
      {
        return String(cString: text)
      }
      next = attribute.pointee.next
    }
    return nil
  }

  /// The document in UTF-8, with its declaration.
  var text: [UInt8] {
    guard let buffer = xmlBufferCreate() else { return [] }
    defer { xmlBufferFree(buffer) }
    xmlNodeDump(buffer, document, root.node, 0, 0)
    let length = Int(xmlBufferLength(buffer))
    return Array("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n".utf8)
      + UnsafeBufferPointer(start: xmlBufferContent(buffer), count: length) + [0x0A]
  }
}
