openapi: 3.1.0
info:
  title: Yilian node
  version: "1"
  description: >-
    The client API of one node. Messages are those of Sources/foundation/Wire/Schema/yilian/v1, in binary
    protobuf (application/x-protobuf) or its JSON mapping (application/json): field names as in the
    schema, 64-bit integers as strings, bytes in base64, fields with their default value left out.
    A request's form is named by Content-Type, the answer's by Accept, and JSON is the default.
    Problems are application/problem+json (RFC 9457), or the message Problem under the media type
    application/x-protobuf;message=Problem. Answers are unverified unless they carry a proof
    against the genesis document. Any request may be answered 400 or closed if it is not HTTP/1.1 or
    too slow, and 421 over plain HTTP if its host is a name that the operator does not know.
    Everybody may query the registry and governance; members get the other data that concerns
    them. They authenticate in the header Authorization: "Yilian" and a SignedQuery in Base64.
servers:
  - url: https://{host}:{port}
    variables:
      host: {default: localhost}
      port: {default: "8443"}
security: []
paths:
  /v1/transactions:
    post:
      operationId: submit
      summary: Submit a signed transaction and wait for its receipts.
      description: >-
        The signature is over the bytes of `body`, which are kept as they come. Submitting the same
        bytes again answers with the first receipts. At most 64 MiB.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/SignedTransaction"}}
          application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
      responses:
        "200":
          description: Durable and executed; at least one call succeeded.
          content:
            application/json: {schema: {$ref: "#/components/schemas/SubmitResponse"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "409":
          description: Durable and executed, and every call was refused; or a problem.
          content:
            application/json: {schema: {$ref: "#/components/schemas/SubmitResponse"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
            application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
            application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/submissions:
    post:
      operationId: submitEach
      summary: Submit up to 256 signed transactions at once and wait for an answer to each.
      description: >-
        They may be of different members. Each is judged by itself, and their order on the ledger is
        not promised. At most 4 MiB, or 1 MiB in JSON. Beyond 8,192 calls, or after four without a
        valid signature, the rest get `request.too_much_work`. Submit those again whose problem has
        the status 429 or 503.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Submissions"}}
          application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
      responses:
        "200":
          description: Each is executed or has a problem.
          content:
            application/json: {schema: {$ref: "#/components/schemas/SubmissionsResponse"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/submissions/stream:
    post:
      operationId: submitStream
      summary: Submit signed transactions over one connection, and read their answers meanwhile.
      description: >-
        The body is one `Submissions` message of any length, sent in chunks. The response begins at
        once and is one `SubmissionsResponse` that grows: an answer for each transaction, in their
        order. Each element of either is the byte 0x0a, its length as a varint, and its bytes.
        A transaction has at most 4 MiB. The node ends a stream when it stops, after 30 s without
        a whole transaction, and after it has answered malformed bytes. Resubmit each one with
        no answer, or a problem with the status 429 or 503.
      requestBody:
        required: true
        content:
          application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
      responses:
        "200":
          description: The stream is open.
          content:
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
  /v1/transactions/{id}:
    get:
      operationId: receipts
      summary: Receipts of an executed transaction, each with its log proof.
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/known_epoch"}
      responses:
        "200":
          description: The answer.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ReceiptsResponse"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/assets:
    post:
      operationId: assets
      summary: Values of several assets, or proof that they do not exist, under one header.
      description: >-
        1 to 1,024 names. The answer covers the first names, up to 8 MiB of proofs, and at least one.
      parameters:
        - {$ref: "#/components/parameters/known_epoch"}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/AssetsRequest"}}
          application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
      responses:
        "200":
          description: One value or absence for each name, in the order asked.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ProofBundle"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/trails:
    post:
      operationId: trails
      summary: The newest events of several assets, or proof that they do not exist, under one header.
      description: >-
        1 to 1,024 names. The answer covers the first names, up to 8 MiB of proofs, and at least one.
      parameters:
        - {$ref: "#/components/parameters/known_epoch"}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/AssetsRequest"}}
          application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
      responses:
        "200":
          description: One trail or absence for each name, in the order asked.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ProofBundle"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/assets/{namespace}/{key}:
    get:
      operationId: asset
      summary: An asset's value, or proof that it does not exist.
      parameters:
        - {$ref: "#/components/parameters/namespace"}
        - {$ref: "#/components/parameters/key"}
        - {$ref: "#/components/parameters/at_least"}
        - {$ref: "#/components/parameters/known_epoch"}
      responses:
        "200":
          description: The value or the absence, proven.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ProofBundle"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/assets/{namespace}/{key}/trail:
    get:
      operationId: trail
      summary: An asset's newest events, or proof that it does not exist.
      parameters:
        - {$ref: "#/components/parameters/namespace"}
        - {$ref: "#/components/parameters/key"}
        - {$ref: "#/components/parameters/at_least"}
        - {$ref: "#/components/parameters/known_epoch"}
      responses:
        "200":
          description: The history or the absence, proven.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ProofBundle"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/assets/{namespace}/{key}/listed:
    get:
      operationId: listed
      summary: A list's newest events, and the records that they name under the same header.
      parameters:
        - {$ref: "#/components/parameters/namespace"}
        - {$ref: "#/components/parameters/key"}
        - {$ref: "#/components/parameters/at_least"}
        - {$ref: "#/components/parameters/known_epoch"}
      responses:
        "200":
          description: The history, then up to 8 MiB of values that the caller may see; or the absence.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ProofBundle"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/assets/{namespace}/{key}/contents/{digest}:
    get:
      operationId: document
      summary: A document that a public record has now, byte for byte.
      parameters:
        - {$ref: "#/components/parameters/namespace"}
        - {$ref: "#/components/parameters/key"}
        - {$ref: "#/components/parameters/digest"}
      responses:
        "200":
          description: The document. Its digest is in the record's proven value.
          content:
            application/octet-stream: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/records/{namespace}/{key}:
    get:
      operationId: record
      summary: A record or list as decoded JSON, beside its proof.
      parameters:
        - {$ref: "#/components/parameters/namespace"}
        - {$ref: "#/components/parameters/key"}
        - {$ref: "#/components/parameters/at_least"}
      responses:
        "200":
          description: As /v1/contracts describes it for each namespace.
          content:
            application/json: {schema: {type: object}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/records/{namespace}/{key}/trail:
    get:
      operationId: recordTrail
      summary: The same with its newest events.
      parameters:
        - {$ref: "#/components/parameters/namespace"}
        - {$ref: "#/components/parameters/key"}
        - {$ref: "#/components/parameters/at_least"}
      responses:
        "200":
          description: As /v1/contracts describes it for each namespace.
          content:
            application/json: {schema: {type: object}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/contracts:
    get:
      operationId: contracts
      summary: The OpenAPI document of decoded records, made from the contracts' declarations.
      responses:
        "200":
          description: The same as docs/contracts-openapi.json.
          content:
            application/json: {schema: {type: object}}
        "400": {$ref: "#/components/responses/Invalid"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/trails/{position}:
    get:
      operationId: trailPage
      summary: The event at a position of the operation log and those before it in its trail.
      parameters:
        - {$ref: "#/components/parameters/position"}
      responses:
        "200":
          description: At most 1,024 events; the event after them names the digest of the last.
          content:
            application/json: {schema: {$ref: "#/components/schemas/TrailPage"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/log/{position}:
    get:
      operationId: logRecord
      summary: One record of the operation log.
      parameters:
        - {$ref: "#/components/parameters/position"}
        - {$ref: "#/components/parameters/known_epoch"}
      responses:
        "200":
          description: The record, proven.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ProofBundle"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/consistency:
    get:
      operationId: consistency
      summary: Proof that an older log is a prefix of the newest proven one.
      parameters:
        - {$ref: "#/components/parameters/consistency_from"}
        - {$ref: "#/components/parameters/known_epoch"}
      responses:
        "200":
          description: The consistency, proven.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ProofBundle"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/headers:
    get:
      operationId: headers
      summary: Finalized headers.
      parameters:
        - {$ref: "#/components/parameters/headers_from"}
        - {$ref: "#/components/parameters/limit"}
      responses:
        "200":
          description: Headers in order of height.
          content:
            application/json: {schema: {$ref: "#/components/schemas/HeadersResponse"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/headers/latest:
    get:
      operationId: latestHeader
      summary: The newest finalized header.
      responses:
        "200":
          description: One header.
          content:
            application/json: {schema: {$ref: "#/components/schemas/HeadersResponse"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/sealed:
    post:
      operationId: sealed
      summary: Sealed content for a member who may read it.
      description: >-
        The member signs the query, a QueryBody of at most 4,096 bytes. It names an access (`use`): an asset
        which declares on the ledger that the member decrypts this record.
      parameters:
        - {$ref: "#/components/parameters/known_epoch"}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/SignedQuery"}}
          application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
      responses:
        "200":
          description: The ciphertext and the proven asset.
          content:
            application/json: {schema: {$ref: "#/components/schemas/SealedResponse"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "409": {$ref: "#/components/responses/OtherChain"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/contents:
    post:
      operationId: contents
      summary: Several sealed contents under one access.
      description: >-
        The member signs the query, a QueryBody of at most 32 KiB with `use` and 1 to 64 `contents`. Each is
        judged as by /v1/sealed. The answer covers the first of them, up to 8 MiB, and at least one.
      parameters:
        - {$ref: "#/components/parameters/known_epoch"}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/SignedQuery"}}
          application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
      responses:
        "200":
          description: A ciphertext or a problem for each, and the proven assets.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ContentsResponse"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "409": {$ref: "#/components/responses/OtherChain"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/packets:
    post:
      operationId: packets
      summary: Sealed contents of packets for a member to whom they are wrapped.
      description: >-
        The member signs the query, a PacketsQueryBody of 1 to 1,024 packets. The answer has the first
        contents, up to 8 MiB together, and at least one.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/SignedQuery"}}
          application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
      responses:
        "200":
          description: The ciphertexts that the member may open, in the order asked.
          content:
            application/json: {schema: {$ref: "#/components/schemas/PacketContents"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "409": {$ref: "#/components/responses/OtherChain"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/epochs:
    get:
      operationId: epochs
      summary: Links between epochs, which lead from the genesis document to any header.
      parameters:
        - {$ref: "#/components/parameters/epochs_from"}
      responses:
        "200":
          description: Links in order of epoch, at most 1,000; none from the newest epoch.
          content:
            application/json: {schema: {$ref: "#/components/schemas/EpochsResponse"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/status:
    get:
      operationId: status
      summary: What the node is doing.
      responses:
        "200":
          description: The status.
          content:
            application/json: {schema: {$ref: "#/components/schemas/StatusResponse"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
  /v1/genesis:
    get:
      operationId: genesis
      summary: The genesis document, byte for byte.
      responses:
        "200":
          description: The document that every proof is checked with.
          content:
            application/octet-stream: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
  /v1/log/pages:
    post:
      operationId: logPage
      summary: Events of some namespaces that the caller may see, under the newest header.
      description: >-
        A page ends between two calls: after `limit` events, 16,384 records or 32 MiB of records, or where the
        header's log ends. A request that waits takes the place of an event stream.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/LogPageRequest"}}
          application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
      responses:
        "200":
          description: The page. That it lacks no event is not proven.
          content:
            application/json: {schema: {$ref: "#/components/schemas/LogPage"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "409": {$ref: "#/components/responses/OtherChain"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/log/search:
    post:
      operationId: logSearch
      summary: Events of some namespaces with their details, from a stretch of the log of any length.
      description: >-
        A namespace may be followed by a slash and a text that the asset's key must contain. The answer ends after
        `limit` events, 8 MiB of events or two seconds, or where the header's log ends. A search takes the place of
        an event stream.
      parameters:
        - {$ref: "#/components/parameters/before"}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/LogPageRequest"}}
          application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
      responses:
        "200":
          description: The page. That it lacks no event is not proven.
          content:
            application/json: {schema: {$ref: "#/components/schemas/LogPage"}}
            application/x-protobuf: {schema: {$ref: "#/components/schemas/Binary"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "409": {$ref: "#/components/responses/OtherChain"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /v1/events:
    get:
      operationId: events
      summary: Follow the operation log as server-sent events.
      description: >-
        Ends on the node's shutdown. A client that reconnects with Last-Event-ID misses nothing.
      parameters:
        - {$ref: "#/components/parameters/events_from"}
        - {$ref: "#/components/parameters/last_event_id"}
      responses:
        "200":
          description: >-
            An endless stream. Each event has `id:` the position, `event:` event or receipt, and
            `data:` a FeedItem in JSON. A comment comes at least every 15 seconds. On a problem, the
            last event is `event: problem` with a problem document as `data:`.
          content:
            text/event-stream: {schema: {$ref: "#/components/schemas/FeedItem"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "429": {$ref: "#/components/responses/Overloaded"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503": {$ref: "#/components/responses/Overloaded"}
  /metrics:
    get:
      operationId: metrics
      summary: Metrics in the Prometheus text format.
      description: With `operatorPort` in node.json they are served there and not here.
      responses:
        "200":
          description: The metrics.
          content:
            text/plain: {schema: {type: string}}
        "400": {$ref: "#/components/responses/Invalid"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
  /healthz:
    get:
      operationId: health
      summary: Whether the node's process serves requests.
      responses:
        "200":
          description: It does.
          content:
            text/plain: {schema: {type: string, const: "ok\n"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
  /readyz:
    get:
      operationId: readiness
      summary: Whether clients should be sent here.
      responses:
        "200":
          description: They should.
          content:
            text/plain: {schema: {type: string, const: "ok\n"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "405": {$ref: "#/components/responses/WrongMethod"}
        "431": {$ref: "#/components/responses/HeadTooLarge"}
        "500": {$ref: "#/components/responses/Failed"}
        "503":
          description: What the node waits for, in one line.
          content:
            text/plain: {schema: {type: string}}
components:
  parameters:
    known_epoch:
      name: Yilian-Known-Epoch
      in: header
      description: >-
        The hash of the header in the newest link that the caller has proven. The proof then has only the later
        links. If the node has no such link, the proof is whole.
      schema: {type: string, pattern: "^[0-9a-fA-F]{64}$"}
    before:
      name: before
      in: query
      description: The position before which the search ends; by default the end of the log.
      schema: {type: integer, minimum: 0}
    id:
      name: id
      in: path
      required: true
      description: The transaction id.
      schema: {type: string, pattern: "^[0-9a-fA-F]{64}$"}
    digest:
      name: digest
      in: path
      required: true
      description: The digest of a content, as the record's value names it.
      schema: {type: string, pattern: "^[0-9a-fA-F]{64}$"}
    namespace:
      name: namespace
      in: path
      required: true
      description: The contract's namespace, percent-encoded.
      schema: {type: string, minLength: 1}
    key:
      name: key
      in: path
      required: true
      description: The asset's key within it, percent-encoded.
      schema: {type: string, minLength: 1}
    position:
      name: position
      in: path
      required: true
      description: A position in the operation log, from 0.
      schema: {type: integer, minimum: 0, maximum: 18446744073709551615}
    at_least:
      name: at_least
      in: query
      required: false
      description: >-
        Wait until a finalized header commits to the state of this height; it may name a lower one with as
        many records. 0 is no waiting.
      schema: {type: integer, minimum: 0, maximum: 18446744073709551615}
    consistency_from:
      name: from
      in: query
      required: true
      description: The height of the older header.
      schema: {type: integer, minimum: 0, maximum: 18446744073709551615}
    headers_from:
      name: from
      in: query
      required: false
      description: The height of the first header; 1 if left out.
      schema: {type: integer, minimum: 0, maximum: 18446744073709551615}
    epochs_from:
      name: from
      in: query
      required: false
      description: The newest epoch that the client knows; 0, the genesis document's, if left out.
      schema: {type: integer, minimum: 0, maximum: 18446744073709551615}
    limit:
      name: limit
      in: query
      required: false
      description: The most headers in the answer, or as many as prove the first; 100 if left out.
      schema: {type: integer, minimum: 1, maximum: 1000}
    events_from:
      name: from
      in: query
      required: false
      description: The position of the first record; 0 if left out.
      schema: {type: integer, minimum: 0, maximum: 18446744073709551615}
    last_event_id:
      name: Last-Event-ID
      in: header
      required: false
      description: The position of the last record seen; overrides `from`.
      schema: {type: integer, minimum: 0, maximum: 18446744073709551615}
  headers:
    Allow:
      description: The methods that the path has.
      schema: {type: string}
    Retry-After:
      description: Seconds after which to try again.
      schema: {type: integer, minimum: 0}
  responses:
    Invalid:
      description: The body or a parameter is not what the route takes.
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
    Forbidden:
      description: The member may not read this.
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
    Unauthenticated:
      description: The member is unknown, or the signature or the time of the query is wrong.
      headers:
        WWW-Authenticate: {description: The scheme of signed queries., schema: {type: string, enum: [Yilian]}}
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
    OtherChain:
      description: The query is for another chain.
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
    NotFound:
      description: The node has no such thing.
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
    WrongMethod:
      description: The path has other methods; every path may answer this.
      headers:
        Allow: {$ref: "#/components/headers/Allow"}
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
    TooLarge:
      description: The body, or the answer, has more bytes than allowed.
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
    UnsupportedMediaType:
      description: The body's media type is neither of the two.
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
    HeadTooLarge:
      description: The header fields have more than 16 KiB; every path may answer this.
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
    Failed:
      description: The node made a mistake; every path may answer this.
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
    Overloaded:
      description: The node has no room now.
      headers:
        Retry-After: {$ref: "#/components/headers/Retry-After"}
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        application/x-protobuf;message=Problem: {schema: {$ref: "#/components/schemas/Binary"}}
  schemas:
    Binary:
      description: The message in binary protobuf, or the document's bytes.
      type: string
      format: binary
    Bytes: {type: string, contentEncoding: base64}
    UInt64: {type: string, pattern: "^[0-9]{1,20}$"}
    Int64: {type: string, pattern: "^-?[0-9]{1,19}$"}
    UInt32: {type: integer, minimum: 0, maximum: 4294967295}
    Problem:
      type: object
      required: [type, title, status, code, field, value, remedy]
      properties:
        type: {type: string, const: "about:blank"}
        title: {type: string, description: The name of the HTTP status.}
        status: {type: integer}
        code: {type: string, description: "Stable and for programs, e.g. request.too_large."}
        field: {type: string, description: What was wrong.}
        value: {type: string, description: "Its value, shortened."}
        remedy: {type: string, description: What to do.}
    SignedTransaction:
      description: >-
        What a client submits. The signature is over the transaction id, which covers `body` alone.
      type: object
      additionalProperties: false
      properties:
        body:
          $ref: "#/components/schemas/Bytes"
          description: "TransactionBody, hashed as received"
        signature: {$ref: "#/components/schemas/Bytes", description: "64 bytes"}
        attachments:
          type: array
          items: {$ref: "#/components/schemas/Bytes"}
          description: "contents named by digest in the calls, in their order"
    Submissions:
      type: object
      additionalProperties: false
      properties:
        transactions: {type: array, items: {$ref: "#/components/schemas/SignedTransaction"}}
    SubmissionsResponse:
      type: object
      additionalProperties: false
      properties:
        answers: {type: array, items: {$ref: "#/components/schemas/SubmissionAnswer"}}
    SubmissionAnswer:
      description: >-
        One of the two: what the transaction would have been answered in a request of its own.
      type: object
      additionalProperties: false
      properties:
        executed: {$ref: "#/components/schemas/SubmitResponse"}
        problem: {type: object, description: "code, status, field, value and remedy, as in Problem"}
    SubmitResponse:
      type: object
      additionalProperties: false
      properties:
        transaction_id: {$ref: "#/components/schemas/Bytes"}
        height: {$ref: "#/components/schemas/UInt64"}
        receipts: {type: array, items: {$ref: "#/components/schemas/Receipt"}}
        repeated_submission:
          type: boolean
          description: "it had been executed before; these are the first receipts"
    Receipt:
      description: >-
        The outcome of one call. Refused calls change nothing else.
      type: object
      additionalProperties: false
      properties:
        transaction_id: {$ref: "#/components/schemas/Bytes"}
        call_index: {$ref: "#/components/schemas/UInt32"}
        height: {$ref: "#/components/schemas/UInt64"}
        member: {type: string}
        contract: {type: string}
        method: {type: string}
        success: {$ref: "#/components/schemas/Success"}
        refusal: {$ref: "#/components/schemas/Refusal"}
    Success:
      type: object
      additionalProperties: false
      properties:
        events:
          $ref: "#/components/schemas/UInt32"
          description: "asset events that the call appended"
    Refusal:
      type: object
      additionalProperties: false
      properties:
        code: {type: string, description: "stable, e.g. invoice.posted_in_full"}
        field: {type: string, description: "what was wrong"}
        value: {type: string, description: "its value, never personal data"}
    ReceiptsResponse:
      type: object
      additionalProperties: false
      properties:
        transaction_id: {$ref: "#/components/schemas/Bytes"}
        height: {$ref: "#/components/schemas/UInt64"}
        bundle:
          $ref: "#/components/schemas/ProofBundle"
          description: "one log proof for each receipt"
    ProofBundle:
      description: >-
        A header with what is proven against it: complete in itself, checked with the genesis file
        alone.
      type: object
      additionalProperties: false
      properties:
        format: {$ref: "#/components/schemas/UInt32", description: "1"}
        header: {$ref: "#/components/schemas/ProvenHeader"}
        items: {type: array, items: {$ref: "#/components/schemas/ProofItem"}}
        epochs:
          type: array
          items: {$ref: "#/components/schemas/EpochLink"}
          description: "from the first epoch to the header's, in order"
    EpochLink:
      description: >-
        From one epoch to the next (docs/spec/05-proofs.md, rule P10).
      type: object
      additionalProperties: false
      properties:
        last: {$ref: "#/components/schemas/ProvenHeader", description: "of the epoch that ends"}
        validators:
          type: array
          items: {$ref: "#/components/schemas/ValidatorRecord"}
          description: "of the epoch that begins"
    ValidatorRecord:
      type: object
      additionalProperties: false
      properties:
        name: {type: string}
        signing_key: {$ref: "#/components/schemas/Bytes"}
    ProvenHeader:
      description: >-
        In a list, a header without finalization is proven by those after it, up to one that has it
        (docs/spec/05-proofs.md, rule P9).
      type: object
      additionalProperties: false
      properties:
        header: {$ref: "#/components/schemas/Bytes"}
        finalization: {$ref: "#/components/schemas/Finalization"}
    Finalization:
      description: >-
        Proof that a quorum of validators finalized a block.
      type: object
      additionalProperties: false
      properties:
        epoch: {$ref: "#/components/schemas/UInt64"}
        view: {$ref: "#/components/schemas/UInt64"}
        parent_view: {$ref: "#/components/schemas/UInt64"}
        block: {$ref: "#/components/schemas/Bytes", description: "header hash"}
        signers:
          type: array
          items: {$ref: "#/components/schemas/UInt32"}
          description: "positions in the validator set, ascending"
        signatures:
          type: array
          items: {$ref: "#/components/schemas/Bytes"}
          description: "in the order of signers"
    ProofItem:
      type: object
      additionalProperties: false
      properties:
        value: {$ref: "#/components/schemas/ValueProof"}
        absence: {$ref: "#/components/schemas/AbsenceProof"}
        trail: {$ref: "#/components/schemas/TrailProof"}
        log: {$ref: "#/components/schemas/LogProof"}
        consistency: {$ref: "#/components/schemas/ConsistencyProof"}
        page:
          $ref: "#/components/schemas/TrailPage"
          description: "continues the trail of the item before"
    ValueProof:
      type: object
      additionalProperties: false
      properties:
        namespace: {type: string}
        key: {type: string}
        leaf: {$ref: "#/components/schemas/Bytes", description: "what the index keeps of it, 80 bytes"}
        value: {$ref: "#/components/schemas/Bytes", description: "its open part"}
        path: {$ref: "#/components/schemas/IndexPath"}
        closed:
          $ref: "#/components/schemas/Bytes"
          description: "its closed part, for callers that may see it"
        closed_digest:
          $ref: "#/components/schemas/Bytes"
          description: "of the closed part, for others"
    IndexPath:
      type: object
      additionalProperties: false
      properties:
        siblings:
          type: array
          items: {$ref: "#/components/schemas/Bytes"}
          description: "from the leaf upwards"
        leaf_key:
          $ref: "#/components/schemas/Bytes"
          description: "absence only: the other leaf found there, or empty"
        leaf_value: {$ref: "#/components/schemas/Bytes"}
    AbsenceProof:
      type: object
      additionalProperties: false
      properties:
        namespace: {type: string}
        key: {type: string}
        path: {$ref: "#/components/schemas/IndexPath"}
    TrailProof:
      description: >-
        The history of an asset: its newest events, and how many more there are.
      type: object
      additionalProperties: false
      properties:
        current: {$ref: "#/components/schemas/ValueProof"}
        events:
          type: array
          items: {$ref: "#/components/schemas/Bytes"}
          description: "AssetEvent, in order"
        earlier:
          $ref: "#/components/schemas/UInt64"
          description: "events before these, which are not here"
    TrailPage:
      description: >-
        Events of a trail right before those that are known.
      type: object
      additionalProperties: false
      properties:
        events:
          type: array
          items: {$ref: "#/components/schemas/Bytes"}
          description: "AssetEvent, in order"
    LogProof:
      description: >-
        One record of the operation log.
      type: object
      additionalProperties: false
      properties:
        kind: {$ref: "#/components/schemas/LogRecordKind"}
        record: {$ref: "#/components/schemas/Bytes", description: "Receipt or AssetEvent"}
        position: {$ref: "#/components/schemas/UInt64"}
        path: {type: array, items: {$ref: "#/components/schemas/Bytes"}}
    LogRecordKind:
      type: string
      enum:
        - LOG_RECORD_KIND_UNSPECIFIED
        - LOG_RECORD_KIND_EVENT
        - LOG_RECORD_KIND_RECEIPT
    ConsistencyProof:
      description: >-
        The log at `older` is a prefix of the log at the bundle's header.
      type: object
      additionalProperties: false
      properties:
        older: {$ref: "#/components/schemas/ProvenHeader"}
        path: {type: array, items: {$ref: "#/components/schemas/Bytes"}}
        descendants:
          type: array
          items: {$ref: "#/components/schemas/ProvenHeader"}
          description: "that prove `older` if it has no finalization"
    HeadersResponse:
      type: object
      additionalProperties: false
      properties:
        headers: {type: array, items: {$ref: "#/components/schemas/ProvenHeader"}}
    EpochsResponse:
      type: object
      additionalProperties: false
      properties:
        links: {type: array, items: {$ref: "#/components/schemas/EpochLink"}}
    SignedQuery:
      description: >-
        A query that only a member may send.
      type: object
      additionalProperties: false
      properties:
        body:
          $ref: "#/components/schemas/Bytes"
          description: "QueryBody or PacketsQueryBody, hashed as received"
        signature: {$ref: "#/components/schemas/Bytes"}
    SealedResponse:
      description: >-
        The asset as proven now, with its ciphertext. The caller's wrapped key is in the value.
      type: object
      additionalProperties: false
      properties:
        bundle: {$ref: "#/components/schemas/ProofBundle"}
        ciphertext: {$ref: "#/components/schemas/Bytes"}
    ContentsResponse:
      type: object
      additionalProperties: false
      properties:
        bundle:
          $ref: "#/components/schemas/ProofBundle"
          description: "the items of each answer in turn, as a SealedResponse has them"
        answers: {type: array, items: {$ref: "#/components/schemas/ContentAnswer"}}
    ContentAnswer:
      type: object
      additionalProperties: false
      properties:
        ciphertext: {$ref: "#/components/schemas/Bytes"}
        items: {type: integer, description: "how many of the bundle's items are its own; 0 if it is refused"}
        problem: {type: object, description: "why this content alone is refused: code, status, field, value, remedy"}
    AssetsRequest:
      description: >-
        Names of assets to be proven together.
      type: object
      additionalProperties: false
      properties:
        assets: {type: array, items: {$ref: "#/components/schemas/AssetName"}}
        at_least:
          $ref: "#/components/schemas/UInt64"
          description: "height whose state the answer must not be older than"
    AssetName:
      type: object
      additionalProperties: false
      properties:
        namespace: {type: string}
        key: {type: string}
    PacketContents:
      type: object
      additionalProperties: false
      properties:
        contents: {type: array, items: {$ref: "#/components/schemas/PacketContent"}}
    PacketContent:
      type: object
      additionalProperties: false
      properties:
        sequence: {$ref: "#/components/schemas/UInt64"}
        ciphertext: {$ref: "#/components/schemas/Bytes"}
    StatusResponse:
      type: object
      additionalProperties: false
      properties:
        name: {type: string}
        chain_id: {$ref: "#/components/schemas/Bytes"}
        suite: {type: string}
        node: {type: string}
        height: {$ref: "#/components/schemas/UInt64", description: "newest finalized"}
        executed_height: {$ref: "#/components/schemas/UInt64", description: "newest executed"}
        proven_height:
          $ref: "#/components/schemas/UInt64"
          description: "newest executed that a finalized header commits to"
        time_ms: {$ref: "#/components/schemas/UInt64", description: "of the newest block"}
        view: {$ref: "#/components/schemas/UInt64"}
        log_size: {$ref: "#/components/schemas/UInt64"}
        pool_transactions: {$ref: "#/components/schemas/UInt64"}
        pool_bytes: {$ref: "#/components/schemas/UInt64"}
        validators: {$ref: "#/components/schemas/UInt32"}
        faults_tolerated: {$ref: "#/components/schemas/UInt32"}
        resident_bytes: {$ref: "#/components/schemas/UInt64"}
        cpu_ms:
          $ref: "#/components/schemas/UInt64"
          description: "user and system time of the process"
        disk_bytes: {$ref: "#/components/schemas/UInt64"}
        version: {type: string}
        why:
          type: string
          description: "in one line: what it is doing, or why it does not advance"
        stages: {$ref: "#/components/schemas/StageTimes"}
        epoch: {$ref: "#/components/schemas/UInt64", description: "the current epoch"}
        view_age_ms:
          $ref: "#/components/schemas/UInt64"
          description: "since the node entered its view"
        quorum: {$ref: "#/components/schemas/UInt32", description: "votes for a certificate"}
        reachable:
          $ref: "#/components/schemas/UInt32"
          description: "validators linked, this node counted"
        batches: {$ref: "#/components/schemas/UInt64", description: "held and not ordered"}
        batch_bytes: {$ref: "#/components/schemas/UInt64"}
        is_validator: {type: boolean}
        peers: {type: array, items: {$ref: "#/components/schemas/PeerState"}}
        rules_version:
          $ref: "#/components/schemas/UInt64"
          description: "version of the chain's rules that is in force"
        rules_known:
          $ref: "#/components/schemas/UInt64"
          description: "newest protocol version that the node's program has"
        disk_free_bytes:
          $ref: "#/components/schemas/UInt64"
          description: "on the device of the database"
        held_from:
          $ref: "#/components/schemas/UInt64"
          description: "oldest block whose content the node has; 1 for a whole ledger"
        archived_to:
          $ref: "#/components/schemas/UInt64"
          description: "newest block whose content is in the node's archive"
        open_files:
          $ref: "#/components/schemas/UInt64"
          description: "and connections"
        open_files_max:
          $ref: "#/components/schemas/UInt64"
          description: "that the process may have"
    PeerState:
      description: Another node, as this one sees it.
      type: object
      additionalProperties: false
      properties:
        name: {type: string, description: "empty for an observer"}
        key: {$ref: "#/components/schemas/Bytes"}
        is_linked: {type: boolean}
        height: {$ref: "#/components/schemas/UInt64", description: "as it last said"}
        view: {$ref: "#/components/schemas/UInt64"}
        heard_ms_ago: {$ref: "#/components/schemas/UInt64"}
        clock_ahead_ms: {$ref: "#/components/schemas/Int64", description: "its time of day less this node's"}
        voted_view:
          $ref: "#/components/schemas/UInt64"
          description: newest view in which it was heard to vote; 0 for an observer
        version: {type: string, description: "of its program, as it says; empty without a link"}
        rules_known:
          $ref: "#/components/schemas/UInt64"
          description: newest protocol version that its program has
    StageTimes:
      description: >-
        CPU or wall time spent by stage since the start, in nanoseconds, and what it was spent on.
      type: object
      additionalProperties: false
      properties:
        records: {$ref: "#/components/schemas/UInt64"}
        transactions: {$ref: "#/components/schemas/UInt64"}
        blocks: {$ref: "#/components/schemas/UInt64"}
        decode_ns: {$ref: "#/components/schemas/UInt64"}
        verify_ns: {$ref: "#/components/schemas/UInt64"}
        journal_ns: {$ref: "#/components/schemas/UInt64"}
        execute_ns: {$ref: "#/components/schemas/UInt64"}
        merkle_ns: {$ref: "#/components/schemas/UInt64"}
        store_ns: {$ref: "#/components/schemas/UInt64"}
        sign_ns: {$ref: "#/components/schemas/UInt64"}
    LogPageRequest:
      type: object
      required: [limit]
      additionalProperties: false
      properties:
        from: {$ref: "#/components/schemas/UInt64", description: "the first position"}
        namespaces: {type: array, maxItems: 64, items: {type: string}, description: "exact names; without any, only the header is answered"}
        limit: {type: integer, minimum: 1, maximum: 1024}
        wait_ms: {type: integer, maximum: 25000, description: "for a record at `from`, or another header"}
        known_size: {$ref: "#/components/schemas/UInt64", description: "of the log, in the newest header that the caller has proven"}
        known_height: {$ref: "#/components/schemas/UInt64", description: "the executed height of that header"}
    LogPage:
      type: object
      additionalProperties: false
      properties:
        events: {type: array, items: {$ref: "#/components/schemas/FeedItem"}, description: "without their details"}
        next: {$ref: "#/components/schemas/UInt64", description: "resume here"}
        header: {$ref: "#/components/schemas/ProvenHeader"}
        path: {type: array, items: {$ref: "#/components/schemas/Bytes"}, description: "consistency from `known_size`"}
    FeedItem:
      type: object
      additionalProperties: false
      properties:
        position: {$ref: "#/components/schemas/UInt64", description: "resume with the next one"}
        kind: {$ref: "#/components/schemas/LogRecordKind"}
        record: {$ref: "#/components/schemas/Bytes"}
