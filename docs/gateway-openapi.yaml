openapi: 3.1.0
info:
  title: Yilian gateway
  version: "1"
  description: >-
    The API of an external system with which routers exchange documents. The system is the
    server, and a router the client. Rules: docs/spec/22-gateways.md. Every request and every answer is an
    Envelope, encrypted for and signed to the other end; the schemas Request and Answer and what is in
    them are the payload. Messages are those of Sources/relay/GatewayKit/gateway.proto in the JSON mapping
    of protobuf: field names as in the schema, 64-bit integers as strings, bytes in base64, fields
    with their default value left out, unknown fields refused. All calls may be repeated without
    further effect. What a platform that locks invoices does with each type of document is in rules A24
    to A26; the bodies of these are messages of contracts/invoices/invoice_messages.proto in binary form.
servers:
  - url: https://{host}:{port}
    variables:
      host: {default: localhost}
      port: {default: "8443"}
security: []
paths:
  /v1/documents:
    post:
      operationId: deliver
      summary: Take a document, once.
      description: >-
        The payload asks `deliver` and answers `outcome`: PENDING, DONE or REFUSED. The same document
        gets the same final answer again, also after its timeout. Another document of that id is
        REFUSED gateway.conflict, one whose timeout had passed when it first came gateway.late, one
        whose content is too large for the system gateway.too_large.
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {$ref: "#/components/requestBodies/Envelope"}
      responses:
        "200": {$ref: "#/components/responses/Envelope"}
        "400": {$ref: "#/components/responses/Malformed"}
        "429": {$ref: "#/components/responses/Busy"}
        "503": {$ref: "#/components/responses/Busy"}
  /v1/documents/query:
    post:
      operationId: documents
      summary: Give the documents after a cursor, in their order.
      description: >-
        The payload asks `documents` and answers `page`, or `refusal` gateway.unknown_cursor. The same
        cursor gives the same documents again. A page is empty only at the end. At most 256 documents,
        and 8 MiB of them, but always one.
      requestBody: {$ref: "#/components/requestBodies/Envelope"}
      responses:
        "200": {$ref: "#/components/responses/Envelope"}
        "400": {$ref: "#/components/responses/Malformed"}
        "429": {$ref: "#/components/responses/Busy"}
        "503": {$ref: "#/components/responses/Busy"}
  /v1/outcomes:
    post:
      operationId: settle
      summary: Accept the outcome of a document that came from here, once.
      description: >-
        The payload asks `settle` and answers `settled` with the same settlement, or `refusal`
        gateway.unknown_document or gateway.settled_otherwise. The first outcome is binding.
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {$ref: "#/components/requestBodies/Envelope"}
      responses:
        "200": {$ref: "#/components/responses/Envelope"}
        "400": {$ref: "#/components/responses/Malformed"}
        "429": {$ref: "#/components/responses/Busy"}
        "503": {$ref: "#/components/responses/Busy"}
  /v1/outcomes/query:
    post:
      operationId: outcome
      summary: Return the outcome of a document that was delivered here.
      description: >-
        The payload asks `outcome` and answers `outcome`; UNKNOWN if there is no such document.
      requestBody: {$ref: "#/components/requestBodies/Envelope"}
      responses:
        "200": {$ref: "#/components/responses/Envelope"}
        "400": {$ref: "#/components/responses/Malformed"}
        "429": {$ref: "#/components/responses/Busy"}
        "503": {$ref: "#/components/responses/Busy"}
components:
  parameters:
    idempotencyKey:
      name: Idempotency-Key
      in: header
      required: true
      description: >-
        The document's id, `origin/key`. Of use before the envelope is opened; the id inside counts.
        Over plain HTTP beyond loopback, the envelope's digest in hexadecimal.
      schema: {type: string, maxLength: 161}
  headers:
    retryAfter:
      description: Seconds after which to try again; a router honours up to 60.
      schema: {type: integer, minimum: 0}
  requestBodies:
    Envelope:
      required: true
      description: With a Request as its payload; at most 20 MiB.
      content:
        application/json: {schema: {$ref: "#/components/schemas/Envelope"}}
  responses:
    Envelope:
      description: With an Answer as its payload; at most 20 MiB.
      content:
        application/json: {schema: {$ref: "#/components/schemas/Envelope"}}
    Malformed:
      description: >-
        Not an envelope that opens. Like any status not named here, it is not an answer: the router
        tries again rarely, and tells its operator.
    Busy:
      description: The call had no effect; try again later.
      headers:
        Retry-After: {$ref: "#/components/headers/retryAfter"}
  schemas:
    Bytes: {type: string, contentEncoding: base64}
    UInt64: {type: string, pattern: "^[0-9]{1,20}$"}
    UInt32: {type: integer, minimum: 0, maximum: 4294967295}
    Name: {type: string, pattern: "^[!-~]{1,64}$"}
    Code: {type: string, pattern: "^[a-z0-9._-]{1,64}$"}
    Envelope:
      description: A request or an answer, encrypted and signed.
      type: object
      additionalProperties: false
      required: [version, sender, recipient, key_id, wrapped_key, sealed, signature]
      properties:
        version: {$ref: "#/components/schemas/UInt32", const: 1}
        sender: {type: string, description: who signed}
        recipient: {type: string, description: who can open it}
        key_id:
          $ref: "#/components/schemas/Bytes"
          description: first 8 bytes of the hash of the recipient's sealing key
        wrapped_key:
          $ref: "#/components/schemas/Bytes"
          description: "the data key, wrapped to that key"
        sealed: {$ref: "#/components/schemas/Bytes", description: nonce and ciphertext}
        signature: {$ref: "#/components/schemas/Bytes", description: 64 bytes}
    Request:
      description: What a router asks of a system; exactly one of these.
      type: object
      additionalProperties: false
      minProperties: 1
      maxProperties: 1
      properties:
        deliver: {$ref: "#/components/schemas/Document"}
        outcome: {$ref: "#/components/schemas/DocumentId"}
        documents: {$ref: "#/components/schemas/PageQuery"}
        settle: {$ref: "#/components/schemas/Settlement"}
    Answer:
      description: What the system answers; exactly one of these.
      type: object
      additionalProperties: false
      minProperties: 1
      maxProperties: 1
      properties:
        outcome: {$ref: "#/components/schemas/Outcome", description: to deliver and outcome}
        page: {$ref: "#/components/schemas/Page", description: to documents}
        settled: {$ref: "#/components/schemas/Settlement", description: "to settle: as it was told"}
        refusal: {$ref: "#/components/schemas/Code", description: why the request itself is refused}
    DocumentId:
      description: Names one document wherever it passes.
      type: object
      additionalProperties: false
      required: [origin, key]
      properties:
        origin: {type: string, pattern: "^[!-.0-~]{1,64}$"}
        key: {type: string, pattern: "^[!-~]{1,96}$"}
    Document:
      type: object
      additionalProperties: false
      required:
        [version, id, message_type, sender, recipient, policy, purpose, timeout_ms, business_key]
      properties:
        version: {$ref: "#/components/schemas/UInt32", const: 1}
        id: {$ref: "#/components/schemas/DocumentId"}
        message_type: {$ref: "#/components/schemas/Name"}
        sender: {$ref: "#/components/schemas/Name"}
        recipient: {$ref: "#/components/schemas/Name"}
        policy: {$ref: "#/components/schemas/Name", description: under which the content is released}
        purpose: {type: string, description: 1 to 200 bytes without control characters}
        timeout_ms: {$ref: "#/components/schemas/UInt64", description: by the receiver's clock}
        business_key: {type: string, pattern: "^[!-~]{1,95}$"}
        body: {$ref: "#/components/schemas/Bytes", description: "the public part, at most 4096 bytes"}
        schema: {$ref: "#/components/schemas/UInt32", description: of the content; 0 if there is none}
        schema_version: {$ref: "#/components/schemas/UInt32"}
        content: {$ref: "#/components/schemas/Bytes", description: at most 2096128 bytes}
        told:
          $ref: "#/components/schemas/Bytes"
          description: "what a chain's contract adds, at most 32768 bytes; chains ignore a system's"
        evidence:
          $ref: "#/components/schemas/Bytes"
          description: "what proves a foreign chain's document; a system without a chain omits it"
    Outcome:
      description: What became of a document where it went.
      type: object
      additionalProperties: false
      properties:
        status: {type: string, enum: [UNKNOWN, PENDING, DONE, REFUSED], default: UNKNOWN}
        code: {$ref: "#/components/schemas/Code", description: why it was refused}
        result:
          $ref: "#/components/schemas/Bytes"
          description: "with DONE: the answer to invoice.check or invoice.compare, at most 64 bytes"
    PageQuery:
      type: object
      additionalProperties: false
      properties:
        cursor: {$ref: "#/components/schemas/Bytes", description: of the page before; none at first}
        limit: {$ref: "#/components/schemas/UInt32", description: 1 to 256}
    Page:
      type: object
      additionalProperties: false
      properties:
        documents: {type: array, items: {$ref: "#/components/schemas/Document"}}
        cursor:
          $ref: "#/components/schemas/Bytes"
          description: "to ask for what comes after them, 1 to 256 bytes"
    Settlement:
      type: object
      additionalProperties: false
      required: [id, outcome]
      properties:
        id: {$ref: "#/components/schemas/DocumentId"}
        outcome: {$ref: "#/components/schemas/Outcome", description: DONE or REFUSED}
