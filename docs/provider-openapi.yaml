openapi: 3.1.0
info:
  title: Yilian identity provider
  version: "1"
  description: |
    The API of a service that checks who a person is: by face, mobile carrier, SMS code or a photograph of the identity
    card. The provider is the server; a desk or the command line is the client. Guide: docs/guides/consent.md. Rules:
    docs/spec/29-accounts.md.

    The provider signs each outcome, a failure too. The signed text has these 14 lines in UTF-8, each ended by a line
    feed; an empty field is an empty line:

        yilian-identity-check/1, provider, standIn, terms.id, terms.chain, means, outcome, timeMs, person,
        terms.account, terms.grantee, terms.purpose, terms.authorisation, terms.application

    `standIn` is `true` or `false`, and `timeMs` is decimal. Refuse a request whose terms have a control character.
    The signature has 64 bytes, never DER. The provider chooses one suite for all chains:

    | suite | signature | public key |
    |---|---|---|
    | `sm` | SM2 with SM3 and the id 1234567812345678, as r and s | 04, x and y |
    | `intl` | Ed25519 | 32 bytes |
    | `nist` | ECDSA over P-256 with SHA-256, as r and s | 04, x and y |

    The client sends each request once, follows no redirect, and reads at most 16 KiB of an answer.
servers:
  - url: https://{host}
    variables:
      host: {default: localhost}
security:
  - token: []
paths:
  /v1/codes:
    post:
      operationId: sendCode
      summary: Send a code to a person's phone.
      description: >-
        The provider limits how often it sends, and lets a code expire. A code proves possession of the phone only,
        so the later check also confirms that the phone is that of this name and identity number.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [number, name, phone]
              properties:
                number: {type: string, description: The identity number.}
                name: {type: string}
                phone: {type: string}
                consent:
                  type: object
                  description: >-
                    The SMS must say that its code lets this organisation read the person's records for this purpose. The code
                    then counts only for a check with that grantee and purpose. In that outcome the provider replaces the first
                    16 digits of `terms.id` by `636f6e73656e743a`. It must refuse a check whose id begins so.
                  required: [grantee, purpose]
                  properties:
                    grantee: {type: string}
                    purpose: {type: string}
                payee:
                  type: object
                  description: >-
                    For an application. The SMS must show this holder and account, and say that its code lets a
                    reimbursement be paid there. The code then counts only for a check with `terms.application`.
                    In that outcome the provider sets `terms.purpose` to `payee:` and H(SALT:H(NAME:ACCOUNT)), where
                    H is SHA-256 in lower-case hexadecimal. It must refuse an application's check that asks for such a purpose.
                  required: [name, account]
                  properties:
                    name: {type: string}
                    account: {type: string}
      responses:
        "200":
          description: The code is on its way.
          content:
            application/json:
              schema:
                type: object
                required: [challenge, standIn]
                properties:
                  challenge: {type: string, maxLength: 256, description: The check names it beside the code.}
                  standIn: {type: boolean}
                  notice: {type: string, description: Shown to the operator.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/checks:
    post:
      operationId: check
      summary: Check a person, and sign the outcome.
      description: A face, phone or code that does not match is the outcome `failed` with status 200, not an error.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [terms, salt, evidence]
              properties:
                terms: {$ref: "#/components/schemas/Terms"}
                salt: {type: string, pattern: "^[0-9a-f]{32}$"}
                evidence: {$ref: "#/components/schemas/Evidence"}
            example:
              terms:
                id: "a56145270ce6b3bebd1dd012b7394867"
                chain: "9414886b1ebf025db067a4cbd13a0903fbd9733a5372bba1b58bd72c1699b798"
                account: "00f211329b2fc82e5efe906062c730082819b23fe8394bc435e0b1bf0458eb54"
                grantee: "commercial-insurer"
                purpose: "理赔"
                authorisation: "504d5779a954b7cf889e122cef146d8e"
                application: ""
              salt: "63479ad69a090b258277ec8fba6f9941"
              evidence:
                means: "carrier"
                number: "460107202101105065"
                name: "周伟"
                phone: "13800000000"
      responses:
        "200":
          description: The signed outcome.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Outcome"}
              example:
                provider: "police"
                standIn: false
                terms:
                  id: "a56145270ce6b3bebd1dd012b7394867"
                  chain: "9414886b1ebf025db067a4cbd13a0903fbd9733a5372bba1b58bd72c1699b798"
                  account: "00f211329b2fc82e5efe906062c730082819b23fe8394bc435e0b1bf0458eb54"
                  grantee: "commercial-insurer"
                  purpose: "理赔"
                  authorisation: "504d5779a954b7cf889e122cef146d8e"
                  application: ""
                means: "carrier"
                outcome: "verified"
                timeMs: 1767225600000
                person: "d126c8e5634071a7c60c5abc91f61c542c82ef84b52a4cbe3acbb37ffb32a285"
                signature: "503918d67be3c23575bfc640b2beceadef05285eaf4f62cb918cef8a725a677f893e5a360bb671e194bc19b1ad9a983075c40602c0e914c194df7422def1630d"
        default: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: Sent if the client has a token file.}
  responses:
    Problem:
      description: No outcome. With 408, 429 or 5xx the provider is not available; with another 4xx it refuses the request.
      content:
        application/problem+json:
          schema:
            type: object
            properties:
              detail: {type: string, description: The first 300 characters are shown to the operator.}
  schemas:
    Terms:
      description: The provider copies these into its outcome, except the purpose after a code with a `payee`. All are present; unused ones are empty.
      type: object
      required: [id, chain, account, grantee, purpose, authorisation, application]
      properties:
        id: {type: string, pattern: "^[0-9a-f]{32}$", description: Random for each check.}
        chain: {type: string, pattern: "^[0-9a-f]{64}$", description: The id of the chain that records the outcome.}
        account: {type: string, description: "The person's account on that chain: 64 hexadecimal digits."}
        grantee: {type: string, description: The organisation that the person lets read.}
        purpose: {type: string, description: At most 200 bytes.}
        authorisation: {type: string, description: "The consent's number: 32 hexadecimal digits."}
        application: {type: string, description: "In place of an account, an application's digest: 64 hexadecimal digits."}
    Evidence:
      type: object
      required: [means, number, name]
      properties:
        means: {enum: [face, carrier, sms, idCard]}
        number: {type: string, description: "The identity number, in upper case and without blanks."}
        name: {type: string}
        phone: {type: string, description: For carrier and sms.}
        challenge: {type: string, description: For sms.}
        code: {type: string, description: For sms.}
        picture: {type: string, contentEncoding: base64, description: "For face and idCard: JPEG or PNG, at most 2 MiB."}
    Outcome:
      type: object
      required: [provider, standIn, terms, means, outcome, timeMs, person, signature]
      properties:
        provider: {type: string, description: The name under which the chains registered the key.}
        standIn: {type: boolean, description: True if the provider checks nobody.}
        terms: {$ref: "#/components/schemas/Terms"}
        means: {enum: [face, carrier, sms, idCard]}
        outcome:
          enum: [failed, recognised, verified]
          description: "`recognised`: the picture was read, but not compared. Only `verified` allows a consent."
        timeMs: {type: integer, format: int64, description: The time of the check in milliseconds since 1970.}
        person:
          type: string
          description: >-
            SHA-256 of the salt, a colon and the identity number, in lower-case hexadecimal. The provider computes
            it from the number that it checked.
        signature: {type: string, pattern: "^[0-9a-f]{128}$"}
        notice: {type: string, description: "For the operator, such as the cause of a failure. Neither signed nor recorded."}
# The key and the signed text of the example of /v1/checks.
x-test-vector:
  seed: "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"
  key: "intl:03a107bff3ce10be1d70dd18e74bc09967e4d6309ba50d5f1ddc8664125531b8"
  signedText: |+
    yilian-identity-check/1
    police
    false
    a56145270ce6b3bebd1dd012b7394867
    9414886b1ebf025db067a4cbd13a0903fbd9733a5372bba1b58bd72c1699b798
    carrier
    verified
    1767225600000
    d126c8e5634071a7c60c5abc91f61c542c82ef84b52a4cbe3acbb37ffb32a285
    00f211329b2fc82e5efe906062c730082819b23fe8394bc435e0b1bf0458eb54
    commercial-insurer
    理赔
    504d5779a954b7cf889e122cef146d8e

  suite: intl
