openapi: 3.1.0
info:
  title: PaxosKV
  version: v1
  license:
    name: MIT
    identifier: MIT
  description: |-
    PaxosKV is a replicated, linearizable key-value store. Every node accepts every request, whether it is the leader or
    not.

    Keys and values are bytes. In a path, the key is the rest of the path, including slashes. The node decodes
    percent-escapes once, reads `+` as a plus sign, and does not normalize the path, so `//` and `..` are part of the key.

    In JSON, `key` and `value` are strings if the bytes are UTF-8. Otherwise `key_base64` and `value_base64` replace them,
    and the same holds for every other field with a `_base64` variant. Revisions, log indexes and ids are strings, because
    many JSON parsers cannot represent 64-bit numbers. An id has 16 hexadecimal digits.

    A request below `/api/v1` can have the header `X-KV-Cluster-Id`, with `*` or the id of a cluster. The response then
    has the cluster's id in the same header. A node of another cluster answers with 503 `wrong_cluster`.

    With the header `X-KV-Failover: true`, a request does not wait at a member that cannot make progress. If it has had no
    effect, it gets 503 `not_serving` with the same header, and the client should try another member.

    A key has at most 64 KiB, or 4 KiB in a URI. By default, a value has at most 1.5 MiB.
servers:
  - url: /
tags:
  - name: Keys
    description: >-
      Read, write and delete one key, and list its versions. For a guide, see src-docs/how-to/read-and-write.md.
  - name: Ranges
    description: List, search, watch and delete many keys, run transactions, and undo changes.
  - name: Leases
    description: >-
      Manage leases, locks and client sessions. A lease has a time to live (TTL). When it expires, the cluster deletes the
      keys that are attached to it, and releases its locks. See src-docs/concepts/leases.md.
  - name: Users
    description: >-
      Log in, and manage users, roles and permissions. For the permission that each request needs, see
      src-docs/operations/users-and-roles.md.
  - name: Cluster
    description: |-
      Show the state of the cluster, and change its members. Every node accepts these changes. For a guide, see
      src-docs/operations/membership.md.

      Each change of the members needs the parameter `expected_epoch`. Get its value from `config_epoch` in the response
      of `GET /api/v1/cluster?confirmed=true`. The cluster makes a change at most once for an epoch, so you can send the
      same request again after a 504. The same `GET` shows whether the change was made.

      The response to a change waits up to 2 seconds for the change to complete, which `config_committed` shows. Until the
      change is complete, the cluster rejects the next one, and a removed node must keep running.
  - name: Usage
    description: |-
      Find out which keys fill the store, and which clients cause the load. These routes omit the keys that the user may
      not read.

      Two routes divide the keys into groups. A group is a folder (with the field `prefix`) or a single key (with the
      field `key`) directly below the parameter `prefix`. Keys below `/registry/` are grouped by Kubernetes resource.
  - name: Admin
    description: 'Administer one node, or the whole store: snapshots, compaction, quotas and classes of requests.'
  - name: Token writes
    description: |-
      The token routes are a minimal HTTP API for the same store as `/api/v1`. Each write needs a write token, which is
      the next revision of the store. Get it with `GET /kvstore_next`.

      A token works only once, on any node, so a retry is safe. If several clients write with the same token, exactly one
      succeeds. The others get 409, have changed nothing, and need a new token. Every write to any key, over any API, uses
      up the current token. Most programs should therefore use `/api/v1`, whose conditions apply to single keys.

      The key is everything after `/kvstore/`, percent-decoded once. A `+` is a plus sign, and `//` and `..` are part of
      the key.

      Reads are linearizable, and writes wait during a leader change. Every response except the list of keys has the type
      `text/plain; charset=utf-8`, and so do errors. Only a client without a valid login gets JSON, with the same 401 as
      from `/api/v1`.

      These errors can occur in addition to those of each route:

      - 400 `method must be GET POST PUT`: the request for a key has another method, such as HEAD or OPTIONS. Nothing was
        done.
      - 403: the user lacks the permission. Nothing was done.
      - 500: the request met a bug. The outcome of a write is unknown.

      The node never reports an unknown outcome as 409, because clients retry after a 409.
  - name: Probes
    description: >-
      Health checks and the version, in the format of etcd. They need no login, and the client gRPC port serves them too.
security:
  - {}
  - password: []
  - token: []
paths:
  /kvstore_keys:
    get:
      tags:
        - Token writes
      operationId: tokenKeys
      summary: List all keys
      description: |-
        Returns the keys in ascending order of their bytes. It omits keys that are not UTF-8, and includes keys with an
        empty value. The route accepts any method, and any path that starts with this one.

        The node disconnects a client that does not read the list within five minutes, because compaction waits for the
        list.
      responses:
        '200':
          description: An array of all keys, which is empty for an empty store
          content:
            application/json:
              example:
                - app/color
                - app/users/alice
              schema:
                type: array
                items:
                  type: string
        '503':
          $ref: '#/components/responses/TextUnavailable'
        '504':
          $ref: '#/components/responses/TextUnknown'
  /kvstore_next:
    get:
      tags:
        - Token writes
      operationId: nextToken
      summary: Get the token for the next write
      description: The route accepts any method, and any path that starts with this one.
      responses:
        '200':
          description: The token, in decimal digits
          content:
            text/plain:
              schema:
                type: string
                examples:
                  - '42'
        '503':
          $ref: '#/components/responses/TextUnavailable'
        '504':
          $ref: '#/components/responses/TextUnknown'
  /kvstore/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
    get:
      tags:
        - Token writes
      operationId: tokenGet
      summary: Get a value
      responses:
        '200':
          description: The value. The body is empty if another API has stored an empty value.
          content:
            text/plain:
              schema:
                type: string
                format: binary
        '400':
          $ref: '#/components/responses/TextBadRequest'
        '404':
          $ref: '#/components/responses/TextNotFound'
        '503':
          $ref: '#/components/responses/TextUnavailable'
        '504':
          $ref: '#/components/responses/TextUnknown'
    put:
      tags:
        - Token writes
      operationId: tokenPut
      summary: Write or delete a value
      description: |-
        The node stores the body unchanged as the value, whatever its `Content-Type` and `Content-Encoding` are.

        **An empty body deletes the key**, whereas `/api/v1` and gRPC store an empty value. A deletion uses up its token
        even if the key does not exist. An incomplete body is an error, and never deletes a key.
      parameters:
        - name: token
          in: query
          required: true
          description: The write token from `GET /kvstore_next`
          schema:
            type: integer
            format: int64
        - $ref: '#/components/parameters/Once'
        - $ref: '#/components/parameters/OnceHeader'
      requestBody:
        content:
          '*/*':
            schema:
              type: string
              format: binary
      responses:
        '200':
          description: The key was written or deleted. The body is empty.
        '400':
          $ref: '#/components/responses/TextBadRequest'
        '409':
          description: '`token conflict`: the token is not the next one, so nothing was done. Get a new token, and retry.'
          content:
            text/plain:
              schema:
                type: string
        '413':
          $ref: '#/components/responses/TextTooLarge'
        '503':
          $ref: '#/components/responses/TextUnavailable'
        '504':
          $ref: '#/components/responses/TextUnknown'
        '507':
          $ref: '#/components/responses/TextNoSpace'
    post:
      tags:
        - Token writes
      operationId: tokenPost
      summary: Write or delete a value
      description: Does the same as `PUT /kvstore/{key}`.
      parameters:
        - name: token
          in: query
          required: true
          description: The write token from `GET /kvstore_next`
          schema:
            type: integer
            format: int64
        - $ref: '#/components/parameters/Once'
        - $ref: '#/components/parameters/OnceHeader'
      requestBody:
        content:
          '*/*':
            schema:
              type: string
              format: binary
      responses:
        '200':
          description: The key was written or deleted. The body is empty.
        '400':
          $ref: '#/components/responses/TextBadRequest'
        '409':
          description: '`token conflict`: the token is not the next one, so nothing was done. Get a new token, and retry.'
          content:
            text/plain:
              schema:
                type: string
        '413':
          $ref: '#/components/responses/TextTooLarge'
        '503':
          $ref: '#/components/responses/TextUnavailable'
        '504':
          $ref: '#/components/responses/TextUnknown'
        '507':
          $ref: '#/components/responses/TextNoSpace'
  /api/v1/kv/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
      - $ref: '#/components/parameters/KeyBase64'
    get:
      tags:
        - Keys
      operationId: getKey
      summary: Get a value
      description: |-
        Returns the raw value with the type `application/octet-stream`, or `text/plain` if the header `Accept` requests
        it. With `Accept: application/json`, the response is a JSON object with the value and its revisions. `HEAD`
        returns only the headers.

        To read the past, give either `revision` or `at`.
      parameters:
        - $ref: '#/components/parameters/Revision'
        - $ref: '#/components/parameters/Consistency'
        - name: If-None-Match
          in: header
          description: The entity tags (ETags) of the versions that the client already has, or `*`
          schema:
            type: string
        - $ref: '#/components/parameters/At'
      responses:
        '200':
          description: The key exists.
          headers:
            ETag:
              description: The revision of the key's last write, in quotes
              schema:
                type: string
            X-KV-Revision:
              description: The store's revision
              schema:
                type: string
            X-KV-Create-Revision:
              description: The revision that created the key
              schema:
                type: string
            X-KV-Version:
              description: The number of writes since the key was created
              schema:
                type: string
            X-KV-Lease:
              description: The id of the key's lease in hexadecimal, if it has one
              schema:
                type: string
          content:
            application/json:
              example:
                key: color
                value: blue
                create_revision: '6'
                mod_revision: '6'
                version: '1'
              schema:
                $ref: '#/components/schemas/Entry'
            application/octet-stream:
              schema:
                type: string
                format: binary
            text/plain:
              schema:
                type: string
        '304':
          description: '`If-None-Match` names the current version.'
        '400':
          $ref: '#/components/responses/BadRequest'
        '404':
          $ref: '#/components/responses/NotFound'
        '410':
          $ref: '#/components/responses/Gone'
        '414':
          $ref: '#/components/responses/UriTooLong'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
    put:
      tags:
        - Keys
      operationId: putKey
      summary: Write a value
      description: |-
        The body is the value, and can have any `Content-Type`. **An empty body stores an empty value.**

        The headers `If-Match` and `If-None-Match` make the write conditional. Each can list several entity tags, and weak
        tags match too. If a condition does not hold, nothing is done, and the response is 412 with the current `ETag`.

        Outside a client session, only a write with `If-Match: "N"` is always safe to retry. The node rejects the header
        `Idempotency-Key`, because a client that relied on it could write twice.
      parameters:
        - name: ttl
          in: query
          description: >-
            Delete the key after this time, unless it is written again or its lease is renewed. Give seconds, or a
            duration such as `5m`. The node creates a lease for the key. If the write is rejected, that lease remains
            until it expires. Do not combine `ttl` with `lease`.
          schema:
            type: integer
        - name: lease
          in: query
          description: Attach the key to the lease with this id, so that the key is deleted when the lease ends.
          schema:
            type: string
        - name: If-Match
          in: header
          description: >-
            With `"N"`, the request runs only if the key was last written in revision N. With `*`, it runs only if the key
            exists.
          schema:
            type: string
            examples:
              - '"42"'
        - name: If-None-Match
          in: header
          description: >-
            With `*`, the request runs only if the key does not exist. With `"N"`, it runs only if the key was not last
            written in revision N.
          schema:
            type: string
        - $ref: '#/components/parameters/Once'
        - $ref: '#/components/parameters/OnceHeader'
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
      responses:
        '200':
          description: >-
            The value was replaced. A user who may write the key but not read it gets 200 for a new key too, and gets
            neither `X-KV-Create-Revision` nor `X-KV-Version`.
          headers:
            ETag:
              description: The revision of the key's last write, in quotes
              schema:
                type: string
            X-KV-Revision:
              description: The store's revision
              schema:
                type: string
            X-KV-Create-Revision:
              description: The revision that created the key
              schema:
                type: string
            X-KV-Version:
              description: The number of writes since the key was created
              schema:
                type: string
            X-KV-Lease:
              description: The id of the key's lease in hexadecimal, if it has one
              schema:
                type: string
        '201':
          description: The key was created.
          headers:
            ETag:
              description: The revision of the key's last write, in quotes
              schema:
                type: string
            X-KV-Revision:
              description: The store's revision
              schema:
                type: string
            X-KV-Create-Revision:
              description: The revision that created the key
              schema:
                type: string
            X-KV-Version:
              description: The number of writes since the key was created
              schema:
                type: string
            X-KV-Lease:
              description: The id of the key's lease in hexadecimal, if it has one
              schema:
                type: string
        '400':
          $ref: '#/components/responses/BadRequest'
        '412':
          $ref: '#/components/responses/PreconditionFailed'
        '413':
          $ref: '#/components/responses/TooLarge'
        '414':
          $ref: '#/components/responses/UriTooLong'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
        '507':
          $ref: '#/components/responses/NoSpace'
    delete:
      tags:
        - Keys
      operationId: deleteKey
      summary: Delete a key
      description: |-
        Conditions work as for `PUT /api/v1/kv/{key}`. If the key does not exist, the response is 404.
      parameters:
        - name: If-Match
          in: header
          description: >-
            With `"N"`, the request runs only if the key was last written in revision N. With `*`, it runs only if the key
            exists.
          schema:
            type: string
            examples:
              - '"42"'
        - name: If-None-Match
          in: header
          description: >-
            With `*`, the request runs only if the key does not exist. With `"N"`, it runs only if the key was not last
            written in revision N.
          schema:
            type: string
        - $ref: '#/components/parameters/Once'
        - $ref: '#/components/parameters/OnceHeader'
      responses:
        '204':
          description: The key was deleted.
          headers:
            X-KV-Revision:
              description: The store's revision
              schema:
                type: string
        '400':
          $ref: '#/components/responses/BadRequest'
        '404':
          $ref: '#/components/responses/NotFound'
        '412':
          $ref: '#/components/responses/PreconditionFailed'
        '414':
          $ref: '#/components/responses/UriTooLong'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/kv:
    get:
      tags:
        - Ranges
      operationId: listKeys
      summary: List keys or folders
      description: |-
        Returns the keys in ascending order of their bytes, for example for `GET /api/v1/kv?prefix=app/`. If you combine
        `prefix`, `start` and `end`, a key must match all of them.

        **Pagination.** If there are more keys, the response has a `cursor`. Send it to get the next page. A page also
        ends after some MiB, so it can have fewer keys than its `limit`. All pages show the same revision. Once that
        revision is compacted, the next page fails with 410.

        To read the past, give either `revision` or `at`.

        **Folders.** With the query parameter `delimiter`, as in `GET /api/v1/kv?prefix=app/&delimiter=/`, the response
        has only the keys and `folders` directly below the prefix, without values. Listing a folder costs as much as
        listing one key, however large the folder is. Such a list differs in three more ways:

        - The only other parameters are `prefix`, `start`, `limit`, `cursor` and `consistency`. The `limit` counts folders
          and keys together. Repeat `prefix` and `delimiter` when you send a cursor.
        - Each page shows the newest revision.
        - The node omits the keys that the user may not read, also from the counts.
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - $ref: '#/components/parameters/Start'
        - $ref: '#/components/parameters/End'
        - name: limit
          in: query
          description: The maximum number of keys in a page
          schema:
            type: integer
            minimum: 1
            maximum: 10000
            default: 1000
        - name: cursor
          in: query
          description: The `cursor` of the previous page. It overrides the range and the revision.
          schema:
            type: string
        - $ref: '#/components/parameters/Revision'
        - name: keys_only
          in: query
          description: Omit the values.
          schema:
            type: boolean
            default: false
        - name: count_only
          in: query
          description: Return only `revision` and `count`, the number of keys.
          schema:
            type: boolean
            default: false
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/At'
        - name: delimiter
          in: query
          description: The text that separates folders, such as `/`
          schema:
            type: string
      responses:
        '200':
          description: A page of keys
          content:
            application/json:
              examples:
                keys:
                  summary: with `prefix=app/&limit=1`
                  value:
                    revision: '12'
                    items:
                      - key: app/color
                        value: blue
                        create_revision: '11'
                        mod_revision: '11'
                        version: '1'
                    cursor: AQAAAAAAAAAMAAAACmFwcC9jb2xvcgBhcHAw
                folders:
                  summary: with `prefix=app/&delimiter=/`
                  value:
                    revision: '12'
                    count: 2
                    folders:
                      - prefix: app/users/
                        count: 1
                    items:
                      - key: app/color
                        size: 4
                        create_revision: '11'
                        mod_revision: '11'
                        version: '1'
              schema:
                $ref: '#/components/schemas/Page'
        '400':
          $ref: '#/components/responses/BadRequest'
        '410':
          $ref: '#/components/responses/Gone'
        '414':
          $ref: '#/components/responses/UriTooLong'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
    delete:
      tags:
        - Ranges
      operationId: deleteRange
      summary: Delete a range of keys in one revision
      description: |-
        The range is required: give `prefix`, or both `start` and `end`.

        To delete only keys that you have seen, add the query parameter `if_none_created_after` with the `revision` of your
        list. If the range has a newer key, the node deletes nothing, and answers 412 `precondition_failed`. This condition
        needs the permission to read the range, and works for up to 50,000 keys.
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - $ref: '#/components/parameters/Start'
        - $ref: '#/components/parameters/End'
        - name: if_none_created_after
          in: query
          description: Delete nothing if the range has a key that was created after this revision.
          schema:
            type: integer
            format: int64
        - $ref: '#/components/parameters/Once'
        - $ref: '#/components/parameters/OnceHeader'
      responses:
        '200':
          description: The keys were deleted.
          content:
            application/json:
              example:
                deleted: 3
                revision: '5'
              schema:
                type: object
                title: DeletedRange
                required:
                  - deleted
                  - revision
                properties:
                  deleted:
                    type: integer
                    format: int64
                    description: The number of deleted keys
                  revision:
                    type: string
                    description: The store's revision
        '400':
          $ref: '#/components/responses/BadRequest'
        '414':
          $ref: '#/components/responses/UriTooLong'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/txn:
    post:
      tags:
        - Ranges
      operationId: runTransaction
      summary: Run a transaction
      description: |-
        If all conditions in `compare` hold, the operations in `success` run. Otherwise those in `failure` run. The
        operations run in order and in one revision, and each sees the changes of the earlier ones. For a guide, see
        src-docs/how-to/transactions.md.

        A transaction cannot write a key twice. It accepts keys of up to 64 KiB, so use it for keys that are too long for
        a URI. By default, its body has at most 4 MiB. For the other limits, see src-docs/reference/limits.md.
      parameters:
        - $ref: '#/components/parameters/Once'
        - $ref: '#/components/parameters/OnceHeader'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/Transaction'
            examples:
              conditional:
                value:
                  compare:
                    - key: color
                      mod_revision: '5'
                  success:
                    - put:
                        key: color
                        value: red
                    - delete:
                        prefix: old/
                  failure:
                    - get:
                        key: color
      responses:
        '200':
          description: The transaction ran. `succeeded` says whether the conditions held.
          content:
            application/json:
              example:
                succeeded: true
                revision: '9'
                results:
                  - mod_revision: '9'
                  - deleted: 2
              schema:
                $ref: '#/components/schemas/TransactionResult'
        '400':
          $ref: '#/components/responses/BadRequest'
        '413':
          $ref: '#/components/responses/TooLarge'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
        '507':
          $ref: '#/components/responses/NoSpace'
  /api/v1/search:
    get:
      tags:
        - Ranges
      operationId: search
      summary: Find a text in keys or values
      description: |-
        The store has no search index, so the node scans the keys. One request examines at most 50,000 keys or 16 MiB. **A
        page can therefore be empty and still have a `cursor`.** Continue until a response has no cursor.

        Each page shows the newest revision. The node omits the keys that the user may not read.
      parameters:
        - name: q
          in: query
          required: true
          description: The text to find, of 1 to 256 bytes
          schema:
            type: string
        - $ref: '#/components/parameters/Prefix'
        - name: in
          in: query
          description: Where to search
          schema:
            type: string
            enum:
              - keys
              - values
              - both
            default: keys
        - name: ignore_case
          in: query
          description: Ignore the case of letters in UTF-8
          schema:
            type: boolean
            default: false
        - name: limit
          in: query
          description: The maximum number of matches in a page
          schema:
            type: integer
            minimum: 1
            maximum: 1000
            default: 100
        - name: cursor
          in: query
          description: The `cursor` of the previous page. Repeat the other parameters with it.
          schema:
            type: string
        - $ref: '#/components/parameters/Consistency'
      responses:
        '200':
          description: A page of matches
          content:
            application/json:
              example:
                revision: '12'
                examined: 2
                items:
                  - key: app/color
                    size: 4
                    create_revision: '11'
                    mod_revision: '11'
                    version: '1'
                    excerpt: blue
              schema:
                $ref: '#/components/schemas/SearchPage'
        '400':
          $ref: '#/components/responses/BadRequest'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/history:
    get:
      tags:
        - Keys
      operationId: getHistory
      summary: List the versions of a key, newest first
      description: >-
        For example, `GET /api/v1/history?key=color`. The list reaches as far back as an undo, except that a stale read has
        only the versions that are not compacted.
      parameters:
        - name: key
          in: query
          description: The key. Give either `key` or `key_base64`.
          schema:
            type: string
        - name: key_base64
          in: query
          description: The key in base64
          schema:
            type: string
        - name: limit
          in: query
          description: The maximum number of versions in a page
          schema:
            type: integer
            minimum: 1
            maximum: 10000
            default: 100
        - name: cursor
          in: query
          description: The `cursor` of the previous page
          schema:
            type: string
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Erased'
      responses:
        '200':
          description: A page of versions
          content:
            application/json:
              example:
                revision: '10'
                compact_revision: '0'
                oldest_revision: '1'
                items:
                  - mod_revision: '10'
                    deleted: true
                    time: '2027-01-04T18:44:04Z'
                  - value: red
                    create_revision: '6'
                    mod_revision: '9'
                    version: '2'
                    time: '2027-01-04T18:44:04Z'
                  - value: blue
                    create_revision: '6'
                    mod_revision: '6'
                    version: '1'
                    time: '2027-01-04T18:44:04Z'
              schema:
                $ref: '#/components/schemas/History'
        '400':
          $ref: '#/components/responses/BadRequest'
        '414':
          $ref: '#/components/responses/UriTooLong'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
    delete:
      tags:
        - Keys
      operationId: eraseHistory
      summary: Erase the old values of a key or a prefix
      description: |-
        Erases the old values from the undo history of all members, as in `DELETE /api/v1/history?key=db/password`. The
        current values stay, and so do the times and the authors of the changes. The request needs an administrator and a
        majority of the voters, and is safe to repeat.

        It also compacts the store at its current revision, so watchers that lag behind must start again. For the copies
        that it does not reach, see src-docs/operations/security.md.
      parameters:
        - name: key
          in: query
          description: The key. Give either `key` or `prefix`.
          schema:
            type: string
        - name: prefix
          in: query
          description: The prefix of the keys. An empty prefix means all keys.
          schema:
            type: string
      responses:
        '200':
          description: A majority of the voters has stored the erasure.
          content:
            application/json:
              example:
                revision: '10'
                pending_members: []
              schema:
                $ref: '#/components/schemas/ErasedHistory'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '414':
          $ref: '#/components/responses/UriTooLong'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/history/keys:
    get:
      tags:
        - Ranges
      operationId: listPastKeys
      summary: List keys as they were at a revision, also a compacted one
      description: |-
        For example, `GET /api/v1/history/keys?prefix=app/&revision=4`. Unlike `GET /api/v1/kv`, this route reaches as far
        back as an undo. The user needs permission to read the keys. `GET /api/v1/revision` finds the revision of a time.

        A page can be empty and still have a `cursor`, so continue until a response has none.
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - $ref: '#/components/parameters/Start'
        - $ref: '#/components/parameters/End'
        - name: revision
          in: query
          description: The revision to read. It is required unless you give `cursor`.
          schema:
            type: integer
            format: int64
            minimum: 1
        - name: keys_only
          in: query
          description: Omit the values.
          schema:
            type: boolean
            default: false
        - name: limit
          in: query
          description: The maximum number of keys in a page
          schema:
            type: integer
            minimum: 1
            maximum: 10000
            default: 1000
        - name: cursor
          in: query
          description: The `cursor` of the previous page
          schema:
            type: string
      responses:
        '200':
          description: A page of keys
          content:
            application/json:
              example:
                revision: '4'
                items:
                  - key: app/color
                    value: blue
                    create_revision: '3'
                    mod_revision: '3'
                    version: '1'
              schema:
                $ref: '#/components/schemas/PastKeys'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '410':
          $ref: '#/components/responses/Gone'
        '414':
          $ref: '#/components/responses/UriTooLong'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/changes:
    get:
      tags:
        - Ranges
      operationId: listChanges
      summary: List who changed which keys in a period, oldest first
      description: |-
        For example, `GET /api/v1/changes?prefix=app/&from=-12h` lists the changes of the last twelve hours, without their
        values. It reaches as far back as an undo, and fails if a part of the period is unknown. A point is a revision or a
        time, as in `GET /api/v1/revision`. The user needs permission to read the keys.

        A page can be empty and still have a `cursor`, so continue until a response has none.
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - name: key
          in: query
          description: List the changes of one key instead of a prefix.
          schema:
            type: string
        - name: from
          in: query
          description: The point after which the list begins. The default is the start of the history.
          schema:
            type: string
        - name: to
          in: query
          description: The point at which the list ends. The default is the current revision.
          schema:
            type: string
        - $ref: '#/components/parameters/Author'
        - name: by_author
          in: query
          description: >-
            Count the changes by author, instead of listing them. Send it with each cursor too, and add up the counts of
            all pages.
          schema:
            type: boolean
            default: false
        - name: limit
          in: query
          description: The maximum number of changes in a page. It does not apply to `by_author`.
          schema:
            type: integer
            minimum: 1
            maximum: 10000
            default: 1000
        - name: cursor
          in: query
          description: The `cursor` of the previous page. It replaces the keys, the points and the author.
          schema:
            type: string
      responses:
        '200':
          description: A page of changes
          content:
            application/json:
              example:
                from_revision: '4'
                revision: '5'
                items:
                  - type: put
                    key: app/color
                    revision: '5'
                    time: '2027-01-09T15:10:10Z'
                    user: script
                authors: []
              schema:
                $ref: '#/components/schemas/Changes'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '410':
          $ref: '#/components/responses/Gone'
        '414':
          $ref: '#/components/responses/UriTooLong'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/revision:
    get:
      tags:
        - Ranges
      operationId: getRevisionAt
      summary: Find the revision at a point in time
      description: |-
        Returns the revision that the store had at the point in time `at`, which is required. For example,
        `GET /api/v1/revision?at=-5m` returns the revision of five minutes ago. It reaches as far back as an undo, so
        the revision can be compacted.

        That revision includes all writes before the given time, and no later one. A time between two writes of the same
        second fails with `time_unknown`, and a distance then goes back to the start of that second.
        See src-docs/concepts/revisions.md.
      parameters:
        - $ref: '#/components/parameters/At'
        - $ref: '#/components/parameters/Consistency'
      responses:
        '200':
          description: The revision
          content:
            application/json:
              example:
                revision: '12'
                time: '2027-01-04T18:44:04Z'
                compact_revision: '5'
              schema:
                type: object
                title: DatedRevision
                required:
                  - revision
                properties:
                  revision:
                    type: string
                    description: The revision at that point
                  time:
                    type: string
                    description: The time of the revision, to the second and in RFC 3339. It is missing if it is unknown.
                  user:
                    type: string
                    description: >-
                      The user who made the revision. It is missing if the author is unknown, or if the client may not see
                      this user.
                  user_hidden:
                    type: boolean
                    description: >-
                      `true` if the client may not see the user who made the revision. Otherwise it is missing.
                  lease_expired:
                    type: boolean
                    description: >-
                      `true` if the expiry of a lease is known to have made the revision, which then has no `user`.
                      Otherwise it is missing.
                  compact_revision:
                    type: string
                    description: The revision of the last compaction, after which a watch can begin. It is 0 before the first.
        '400':
          $ref: '#/components/responses/BadRequest'
        '409':
          $ref: '#/components/responses/Conflict'
        '410':
          $ref: '#/components/responses/Gone'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/decode:
    post:
      tags:
        - Keys
      operationId: decodeValues
      summary: Show values as Kubernetes objects in YAML
      description: |-
        Converts the values in the request, as the Kubernetes API server stores them, to YAML. The route reads no keys, so
        it needs a login, but no permission and no quorum. The body has the same size limit as that of a transaction.

        If you send an older and a newer value, the YAML of the newer one marks the hidden entries that have changed. On a
        node with a small heap, the size limit for an object is lower than that of the command line.
      requestBody:
        required: true
        content:
          application/json:
            example:
              items:
                - value_base64: azhzAAoPCgJ2MRIJTmFtZXNwYWNlEggKBgoEc2hvcA==
              show_secrets: false
            schema:
              type: object
              title: DecodeRequest
              required:
                - items
              properties:
                items:
                  type: array
                  description: One value, or an older and a newer one
                  minItems: 1
                  maxItems: 2
                  items:
                    type: object
                    title: StoredValue
                    properties:
                      value:
                        type: string
                        description: The value
                      value_base64:
                        type: string
                show_secrets:
                  type: boolean
                  description: Whether to include the data of Secrets in the YAML
      responses:
        '200':
          description: One item for each value. An item has no fields if its value is not a Kubernetes object.
          content:
            application/json:
              example:
                items:
                  - yaml: |
                      apiVersion: v1
                      kind: Namespace
                      metadata:
                        name: shop
                      spec: {}
                      status: {}
                    hidden: false
                    api_version: v1
                    kind: Namespace
                    name: shop
              schema:
                type: object
                title: DecodedValues
                required:
                  - items
                properties:
                  items:
                    type: array
                    description: The decoded values, in the order of the request
                    items:
                      type: object
                      title: DecodedValue
                      properties:
                        yaml:
                          type: string
                          description: The object without its `managedFields`, or a comment that says why it cannot be shown
                        hidden:
                          type: boolean
                          description: Whether the YAML withholds data that can be secret
                        api_version:
                          type: string
                          description: The API version of the object
                        kind:
                          type: string
                          description: The kind of the object
                        namespace:
                          type: string
                          description: The namespace of the object, if it has one
                        name:
                          type: string
                          description: The name of the object
        '400':
          $ref: '#/components/responses/BadRequest'
        '413':
          $ref: '#/components/responses/TooLarge'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/diff:
    get:
      tags:
        - Ranges
      operationId: getDiff
      summary: List the keys that differ between two points in time
      description: |-
        Lists the keys whose value or lease differs between two points, in the order of the keys, and says what
        `POST /api/v1/revert` would do with each. For example, `GET /api/v1/diff?prefix=app/&from=-5m` shows what has
        changed in the last five minutes. A point is a revision or a time, as in `GET /api/v1/revision`, and can be
        compacted as long as the undo history has it. The user needs permission to read the keys.

        A page also ends after some MiB. It can be empty and still have a `cursor`, so continue until a response has none.
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - name: from
          in: query
          description: The older point. It is required unless you give `undo` or `cursor`.
          schema:
            type: string
        - name: to
          in: query
          description: The newer point. The default is the current revision.
          schema:
            type: string
        - name: limit
          in: query
          description: The maximum number of differences in a page
          schema:
            type: integer
            minimum: 1
            maximum: 1000
            default: 1000
        - name: cursor
          in: query
          description: The `cursor` of the previous page. It replaces the prefix and the points.
          schema:
            type: string
        - name: key
          in: query
          description: Compare one key instead of a prefix.
          schema:
            type: string
        - name: undo
          in: query
          description: >-
            A revision such as `5`, or a range such as `5..8`, instead of `from`. The diff has only the keys that these
            revisions changed, and compares them with their state before the first one.
          schema:
            type: string
        - name: only_deleted
          in: query
          description: >-
            List only the keys that were deleted after the older point and are missing at the newer one. Unless you also
            give `undo`, `before` is then the last state of a key before its deletion.
          schema:
            type: boolean
            default: false
        - name: include_leased
          in: query
          description: Plan a revert that also changes keys that had or have a lease.
          schema:
            type: boolean
            default: false
        - $ref: '#/components/parameters/Author'
        - $ref: '#/components/parameters/Erased'
      responses:
        '200':
          description: A page of differences
          content:
            application/json:
              example:
                from_revision: '12'
                revision: '13'
                items:
                  - change: deleted
                    action: restore
                    key: app/color
                    before:
                      value: blue
                      create_revision: '11'
                      mod_revision: '11'
                      version: '1'
                    last_change:
                      revision: '13'
                      time: '2027-01-04T18:44:04Z'
                atomic: true
              schema:
                $ref: '#/components/schemas/Diff'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '410':
          $ref: '#/components/responses/Gone'
        '414':
          $ref: '#/components/responses/UriTooLong'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/revert:
    post:
      tags:
        - Ranges
      operationId: revert
      summary: 'Undo changes: restore keys to an earlier state'
      description: |-
        Undoes the differences that `GET /api/v1/diff` has listed, with new writes. For example, if the diff of `app/` has
        `from_revision` 3 and `revision` 6, send `POST /api/v1/revert?prefix=app/&to=3&plan_revision=6`. The node does not
        touch keys that have changed after `plan_revision`. The user needs permission to read the keys, and to write those
        that differ. For a guide, see src-docs/how-to/undo-a-mistake.md.

        **One request executes only a part of the revert**, and its response counts only that part. While the response has
        a `cursor`, send `POST /api/v1/revert?cursor=CURSOR` to any node. A revert of up to 128 keys and 1.5 MiB is one
        transaction. If it has to compare many keys, it still takes several requests, of which only one writes.

        Each request is safe to repeat, also after a 504. If a write fails after others have succeeded, the response is
        200, and the request with its cursor starts with the failed write.

        The undo history must reach the older point until the last request. Otherwise the response is 410. The command
        `paxoskv revert` needs that point only while it plans, and can also read it from an archive.
      parameters:
        - name: prefix
          in: query
          description: >-
            The prefix of the keys. An empty prefix means all keys. It is required unless you give `key`, `undo`,
            `author` or `cursor`.
          schema:
            type: string
        - name: to
          in: query
          description: >-
            The point to go back to, usually `from_revision` of the diff. It is required unless you give `undo` or
            `cursor`.
          schema:
            type: string
        - name: plan_revision
          in: query
          description: The `revision` of the diff. It is required unless you give `undo` or `cursor`.
          schema:
            type: integer
            format: int64
            minimum: 1
        - name: include_leased
          in: query
          description: Also revert keys that had or have a lease. They are written without a lease.
          schema:
            type: boolean
            default: false
        - name: cursor
          in: query
          description: The `cursor` of the previous response. It replaces the other parameters.
          schema:
            type: string
        - name: key
          in: query
          description: Revert one key instead of a prefix.
          schema:
            type: string
        - name: undo
          in: query
          description: >-
            A revision such as `5`, or a range such as `5..8`, instead of `to`. The node reverts only what these revisions
            changed, and keeps later changes. The request needs no other parameter, as in `POST /api/v1/revert?undo=5`.
          schema:
            type: string
        - name: only_deleted
          in: query
          description: Restore only the keys that were deleted and are still missing. Each gets its last value.
          schema:
            type: boolean
            default: false
        - $ref: '#/components/parameters/Author'
      responses:
        '200':
          description: What this request has done
          content:
            application/json:
              example:
                reverted: 1
                skipped: 0
                left: []
              schema:
                $ref: '#/components/schemas/RevertedPart'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '410':
          $ref: '#/components/responses/Gone'
        '414':
          $ref: '#/components/responses/UriTooLong'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
        '507':
          $ref: '#/components/responses/NoSpace'
  /api/v1/watch:
    get:
      tags:
        - Ranges
      operationId: watch
      summary: Stream the changes of a key or a prefix
      description: |-
        Streams changes as [Server-Sent Events](https://html.spec.whatwg.org/multipage/server-sent-events.html), for
        example for `GET /api/v1/watch?prefix=app/`. For a guide, see src-docs/how-to/watch.md. The stream has three types
        of events:

        - An event without a type has all `changes` of one `revision`, and the `time` of the revision if that is known.
          Its `id` is the revision. The `type` of a change is `put` or `delete`.
        - A `progress` event has an `id` and no changes. It means that the node has sent everything up to this revision.
          The node sends one at the start, and one every 15 seconds while nothing changes, or at the
          `watch.progress-interval` if that is shorter. While the client is lagging, the node sends an empty comment
          instead.
        - A `problem` event has an error as its data, and is the last event. For example, the node sends it if the next
          revision gets compacted during the watch. If the first revision is compacted already, the response is 410
          instead.

        **To resume after a lost connection**, send the last `id` in the header `Last-Event-ID`, to any node. No change is
        lost or repeated. A browser's `EventSource` does this by itself, but it gives up on any status except 200, such as
        a 503 during a restart.

        A node that has had no leader for 3 seconds ends its streams, so resume at another node. A new watch on that node
        waits for a leader until the `request-timeout`, and then gets 503. A node that needs memory also ends a stream
        whose client has not read for a long time.
      parameters:
        - name: key
          in: query
          description: The key to watch. Give one of `key`, `key_base64` and `prefix`.
          schema:
            type: string
        - name: key_base64
          in: query
          description: The key in base64
          schema:
            type: string
        - name: prefix
          in: query
          description: The prefix of the keys to watch. An empty prefix means all keys.
          schema:
            type: string
        - name: from_revision
          in: query
          description: The first revision to send. The default is the next revision.
          schema:
            type: integer
            format: int64
            minimum: 1
        - name: prev
          in: query
          description: Whether each change includes the version that it replaced. The default is `false`.
          schema:
            type: boolean
        - name: Last-Event-ID
          in: header
          description: The `id` of the last event that the client has received. It overrides `from_revision`.
          schema:
            type: string
      responses:
        '200':
          description: The stream of events
          headers:
            X-KV-Cluster-Id:
              description: >-
                The id of the cluster. If it differs from that of your previous stream, the revisions do not continue, so
                read the keys again.
              schema:
                type: string
            X-KV-Revision:
              description: The store's revision
              schema:
                type: string
          content:
            text/event-stream:
              schema:
                type: string
                examples:
                  - |
                    data: {"revision":"42","changes":[{"type":"put","key":"a","value":"1","create_revision":"42","mod_revision":"42","version":"1"}]}
                    id: 42
        '400':
          $ref: '#/components/responses/BadRequest'
        '410':
          $ref: '#/components/responses/Gone'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/leases:
    get:
      tags:
        - Leases
      operationId: listLeases
      summary: List all leases
      responses:
        '200':
          description: The ids of all leases
          content:
            application/json:
              example:
                revision: '15'
                leases:
                  - '694d8f0000000001'
              schema:
                $ref: '#/components/schemas/LeaseList'
        '503':
          $ref: '#/components/responses/Unavailable'
    post:
      tags:
        - Leases
      operationId: grantLease
      summary: Create a lease
      requestBody:
        required: true
        content:
          application/json:
            example:
              ttl: '30'
            schema:
              type: object
              required:
                - ttl
              properties:
                ttl:
                  type: string
                  description: >-
                    The time after which the lease expires unless it is renewed. Give seconds, or a duration such as `5m`.
                    A JSON number is accepted too. The node raises the TTL to at least 2 seconds.
                id:
                  type: string
                  description: The id, if you want to choose it. The default is a random id.
      responses:
        '201':
          description: The lease was created.
          content:
            application/json:
              example:
                id: '694d8f0000000001'
                ttl: '30'
              schema:
                $ref: '#/components/schemas/GrantedLease'
        '400':
          $ref: '#/components/responses/BadRequest'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/sessions:
    post:
      tags:
        - Leases
      operationId: openSession
      summary: Open a client session for exactly-once writes
      description: |-
        In a client session, a write takes effect exactly once, however often you send it, and each retry returns the
        first result. The node also creates a lease with the id of the session. Renew that lease to keep the session, and
        revoke it to close the session. For a guide, see src-docs/how-to/exactly-once.md.

        Send a put, delete or transaction with the query parameter `once=true` and the header
        `X-KV-Once: SESSION/SEQUENCE/MARK`. `SESSION` is the id of the session. `SEQUENCE` is a new number for each write,
        which all its attempts share. `MARK` is the lowest sequence whose result you still need.

        A response with the header `X-KV-Result` is the final result of the write. An error without this header concerns
        only that attempt.
      requestBody:
        required: true
        content:
          application/json:
            example:
              ttl: '60'
            schema:
              type: object
              required:
                - ttl
              properties:
                ttl:
                  type: string
                  description: Seconds until the session expires without a renewal, or a duration such as `5m`
                id:
                  type: string
                  description: Must be missing or empty, because the node chooses the id
                  maxLength: 0
      responses:
        '201':
          description: The session is open.
          content:
            application/json:
              example:
                id: '7d34e0f523309a06'
                ttl: '60'
              schema:
                $ref: '#/components/schemas/GrantedLease'
        '400':
          $ref: '#/components/responses/BadRequest'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/leases/{id}:
    parameters:
      - $ref: '#/components/parameters/LeaseId'
    get:
      tags:
        - Leases
      operationId: getLease
      summary: Show a lease and its keys
      responses:
        '200':
          description: The lease
          content:
            application/json:
              example:
                id: '694d8f0000000001'
                ttl: '30'
                remaining: '29'
                keys:
                  - key: workers/a
                revision: '15'
              schema:
                $ref: '#/components/schemas/Lease'
        '404':
          $ref: '#/components/responses/NotFound'
    delete:
      tags:
        - Leases
      operationId: revokeLease
      summary: Revoke a lease and delete its keys
      responses:
        '200':
          description: The lease was revoked, and its keys were deleted.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Revision'
        '404':
          $ref: '#/components/responses/NotFound'
  /api/v1/leases/{id}/keepalive:
    parameters:
      - $ref: '#/components/parameters/LeaseId'
    post:
      tags:
        - Leases
      operationId: renewLease
      summary: Renew a lease
      responses:
        '200':
          description: The lease was renewed.
          content:
            application/json:
              example:
                ttl: '30'
              schema:
                $ref: '#/components/schemas/RenewedLease'
        '404':
          $ref: '#/components/responses/NotFound'
  /api/v1/locks:
    get:
      tags:
        - Leases
      operationId: listLocks
      summary: List locks and elections
      description: >-
        Lists the locks in the order of their names, and omits those that the user may not read. The node examines at most
        100,000 leases and keys, so check `more` in the response.
      parameters:
        - name: limit
          in: query
          description: Maximum number of locks
          schema:
            type: integer
            minimum: 1
            maximum: 1000
            default: 100
      responses:
        '200':
          description: The locks that have an owner
          content:
            application/json:
              example:
                revision: '16'
                locks:
                  - name: backup
                    contenders: 1
                more: false
              schema:
                $ref: '#/components/schemas/LockList'
        '400':
          $ref: '#/components/responses/BadRequest'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/locks/{name}:
    parameters:
      - name: name
        in: path
        required: true
        description: The name of the lock. Escape a slash as `%2F`.
        schema:
          type: string
    get:
      tags:
        - Leases
      operationId: getLock
      summary: Show the owner of a lock
      description: If the lock has no owner, the response is 404 `not_locked`.
      responses:
        '200':
          description: The owner
          content:
            application/json:
              example:
                key: backup/694d8f0000000001
                lease: '694d8f0000000001'
                revision: '16'
                value: node-1
              schema:
                $ref: '#/components/schemas/LockOwner'
        '404':
          $ref: '#/components/responses/NotFound'
    post:
      tags:
        - Leases
      operationId: lock
      summary: Acquire a lock for a lease
      description: |-
        The lease owns the lock until you release the lock or the lease ends. The `revision` in the response is the
        fencing token. For a guide, see src-docs/how-to/recipes.md.

        If another lease owns the lock, the request waits for the time in `wait`, and then gets 409 `locked`. Your lease
        keeps its position in the queue, so repeat the request to wait longer. A repeated request writes nothing until the
        lease gets the lock.

        The name of a lock is a key prefix, so any older key below `NAME/` blocks the lock.
      parameters:
        - name: wait
          in: query
          description: >-
            How long to wait for the lock, in seconds or as a duration such as `30s`. The default is 0, and the node waits
            at most 60 seconds.
          schema:
            type: integer
      requestBody:
        required: true
        content:
          application/json:
            example:
              lease: 694d8f0000000001
              value: node-1
            schema:
              type: object
              required:
                - lease
              properties:
                lease:
                  type: string
                  description: The id of the lease that will own the lock
                value:
                  type: string
                  description: A description of the owner, such as the address of an elected leader
      responses:
        '200':
          description: The lease owns the lock.
          content:
            application/json:
              example:
                key: backup/694d8f0000000001
                lease: '694d8f0000000001'
                revision: '16'
              schema:
                $ref: '#/components/schemas/Lock'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          description: '`locked`: another lease owns the lock, or another key blocks it.'
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
    delete:
      tags:
        - Leases
      operationId: unlock
      summary: Release a lock, or leave its queue
      parameters:
        - name: lease
          in: query
          required: true
          description: The id of the lease that owns the lock or waits for it
          schema:
            type: string
      responses:
        '200':
          description: The lease has released the lock, or has left the queue.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Revision'
        '404':
          $ref: '#/components/responses/NotFound'
  /api/v1/locks/{name}/queue:
    get:
      tags:
        - Leases
      operationId: getLockQueue
      summary: Show the owner of a lock and its waiters
      description: The queue of a free lock is empty.
      parameters:
        - name: name
          in: path
          required: true
          description: The name of the lock. Escape a slash as `%2F`.
          schema:
            type: string
        - name: limit
          in: query
          description: The maximum number of contenders, which are the owner and the waiters
          schema:
            type: integer
            minimum: 1
            maximum: 1000
            default: 100
      responses:
        '200':
          description: The first contenders in the queue
          content:
            application/json:
              example:
                revision: '16'
                count: 1
                queue:
                  - key: backup/694d8f0000000001
                    revision: '16'
                    value: node-1
                    lease: '694d8f0000000001'
                    ttl: '30'
                    remaining: '29'
              schema:
                $ref: '#/components/schemas/LockQueue'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/auth:
    get:
      tags:
        - Users
      operationId: authStatus
      summary: Show whether authentication is enabled
      description: This route needs no login.
      security: []
      responses:
        '200':
          description: The state of authentication
          content:
            application/json:
              example:
                enabled: true
                auth_revision: '7'
              schema:
                $ref: '#/components/schemas/AuthStatus'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/auth/me:
    get:
      tags:
        - Users
      operationId: getMe
      summary: Show the client's user, roles and permissions
      description: This route needs no quorum.
      responses:
        '200':
          description: The user and its permissions
          content:
            application/json:
              example:
                auth_enabled: true
                user: alice
                roles:
                  - app
                administrator: false
                cluster_administrator: false
                permissions:
                  - access: readwrite
                    start: app/
                    end: app0
              schema:
                $ref: '#/components/schemas/Me'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
  /api/v1/auth/login:
    post:
      tags:
        - Users
      operationId: login
      summary: Log in and get a token
      description: 'Send the token with later requests in the header `Authorization: Bearer TOKEN`.'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            example:
              user: alice
              password: correct horse
            schema:
              type: object
              required:
                - user
                - password
              properties:
                user:
                  type: string
                  description: The name of the user
                password:
                  type: string
                  description: The password of the user
      responses:
        '200':
          description: The login succeeded.
          content:
            application/json:
              example:
                token: _PJjrCFkk7UAAAGi...
                expires_in: '300'
              schema:
                $ref: '#/components/schemas/Token'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '409':
          $ref: '#/components/responses/Conflict'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/auth/enable:
    post:
      tags:
        - Users
      operationId: enableAuth
      summary: Enable authentication
      description: >-
        Afterwards, clients must log in. First create the user `root`, and grant it the role `root`. The node answers 403
        if no user with that role could log in.
      responses:
        '200':
          description: Authentication is enabled.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuthChange'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/auth/disable:
    post:
      tags:
        - Users
      operationId: disableAuth
      summary: Disable authentication
      description: Afterwards, clients need no login.
      responses:
        '200':
          description: Authentication is disabled.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuthChange'
        '403':
          $ref: '#/components/responses/Forbidden'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/auth/users:
    get:
      tags:
        - Users
      operationId: listUsers
      summary: List all users
      responses:
        '200':
          description: The names of the users
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/UserList'
        '403':
          $ref: '#/components/responses/Forbidden'
        '503':
          $ref: '#/components/responses/Unavailable'
    post:
      tags:
        - Users
      operationId: addUser
      summary: Create a user
      requestBody:
        required: true
        content:
          application/json:
            example:
              name: alice
              password: correct horse
            schema:
              type: object
              required:
                - name
              properties:
                name:
                  type: string
                  description: The name of the user
                password:
                  type: string
                  description: The password, which must not be empty. Omit it for a user who logs in with a client certificate.
      responses:
        '200':
          description: The user was created.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuthChange'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/auth/users/{name}:
    parameters:
      - $ref: '#/components/parameters/AuthName'
    get:
      tags:
        - Users
      operationId: getUser
      summary: Show a user
      responses:
        '200':
          description: The user and its roles
          content:
            application/json:
              example:
                name: alice
                has_password: true
                roles:
                  - app
              schema:
                $ref: '#/components/schemas/User'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '503':
          $ref: '#/components/responses/Unavailable'
    delete:
      tags:
        - Users
      operationId: deleteUser
      summary: Delete a user
      responses:
        '200':
          description: The user was deleted.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuthChange'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/auth/users/{name}/password:
    parameters:
      - $ref: '#/components/parameters/AuthName'
    put:
      tags:
        - Users
      operationId: changePassword
      summary: Change the password of a user
      requestBody:
        required: true
        content:
          application/json:
            example:
              password: battery staple
            schema:
              type: object
              required:
                - password
              properties:
                password:
                  type: string
                  description: The new password, which must not be empty
      responses:
        '200':
          description: The password was changed, which ends all logins with the old one.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuthChange'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/auth/users/{name}/roles/{role}:
    parameters:
      - $ref: '#/components/parameters/AuthName'
      - $ref: '#/components/parameters/AuthRole'
    put:
      tags:
        - Users
      operationId: grantRole
      summary: Grant a role to a user
      responses:
        '200':
          description: The user has the role.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuthChange'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '503':
          $ref: '#/components/responses/Unavailable'
    delete:
      tags:
        - Users
      operationId: revokeRole
      summary: Revoke a role from a user
      responses:
        '200':
          description: The role was revoked.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuthChange'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/auth/roles:
    get:
      tags:
        - Users
      operationId: listRoles
      summary: List all roles
      responses:
        '200':
          description: The names of the roles
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RoleList'
        '403':
          $ref: '#/components/responses/Forbidden'
        '503':
          $ref: '#/components/responses/Unavailable'
    post:
      tags:
        - Users
      operationId: addRole
      summary: Create a role
      requestBody:
        required: true
        content:
          application/json:
            example:
              name: app
            schema:
              type: object
              required:
                - name
              properties:
                name:
                  type: string
                  description: The name of the role
      responses:
        '200':
          description: The role was created.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuthChange'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/auth/roles/{name}:
    parameters:
      - $ref: '#/components/parameters/AuthName'
    get:
      tags:
        - Users
      operationId: getRole
      summary: Show a role
      responses:
        '200':
          description: The role and its permissions
          content:
            application/json:
              example:
                name: app
                permissions:
                  - access: readwrite
                    start: app/
                    end: app0
              schema:
                $ref: '#/components/schemas/Role'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '503':
          $ref: '#/components/responses/Unavailable'
    delete:
      tags:
        - Users
      operationId: deleteRole
      summary: Delete a role
      responses:
        '200':
          description: The role was deleted, and revoked from all users.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuthChange'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/auth/roles/{name}/permissions:
    parameters:
      - $ref: '#/components/parameters/AuthName'
    put:
      tags:
        - Users
      operationId: grantPermission
      summary: Permit a role to read or write keys
      description: >-
        Name the keys with `key`, with `prefix`, or with `start` and `end`. For example,
        `PUT /api/v1/auth/roles/app/permissions?access=readwrite&prefix=app/`.
      parameters:
        - name: access
          in: query
          required: true
          description: What the role permits
          schema:
            type: string
            enum:
              - read
              - write
              - readwrite
        - name: key
          in: query
          description: One key
          schema:
            type: string
        - $ref: '#/components/parameters/Prefix'
        - $ref: '#/components/parameters/Start'
        - $ref: '#/components/parameters/End'
      responses:
        '200':
          description: The role has the permission.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuthChange'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '503':
          $ref: '#/components/responses/Unavailable'
    delete:
      tags:
        - Users
      operationId: revokePermission
      summary: Remove a permission from a role
      description: >-
        Removes the permission for exactly these keys. Name them with `key`, with `prefix`, or with `start` and `end`.
      parameters:
        - name: key
          in: query
          description: One key
          schema:
            type: string
        - $ref: '#/components/parameters/Prefix'
        - $ref: '#/components/parameters/Start'
        - $ref: '#/components/parameters/End'
      responses:
        '200':
          description: The permission was removed.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuthChange'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/cluster:
    get:
      tags:
        - Cluster
      operationId: getCluster
      summary: Show a node and its cluster
      description: >-
        Shows what this node knows. The node answers immediately, in every state and without a quorum, unless you set
        `confirmed=true`.
      parameters:
        - $ref: '#/components/parameters/Confirmed'
      responses:
        '200':
          description: The state of the node and its cluster
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Cluster'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/cluster/status:
    get:
      tags:
        - Cluster
      operationId: getClusterStatus
      summary: Collect the status of all members
      description: |-
        This node asks all members for their status, and waits up to 2 seconds for them. In the response, `alarms` and
        `notices` say what is wrong and what to do. The description of the object `Alarm` lists their codes.

        The route needs no quorum, but the first check of a password does. During an outage, log in with a token or a
        client certificate.
      responses:
        '200':
          description: The health of the cluster, its alarms, and the status of each member
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ClusterStatus'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '429':
          $ref: '#/components/responses/Overloaded'
  /api/v1/cluster/timeline:
    get:
      tags:
        - Cluster
      operationId: getClusterTimeline
      summary: Show the load of the last hour and the recent events
      description: >-
        Each node collects the status of all members every 10 seconds and after an election, and keeps the results in
        memory. After a start, it copies the earlier results from another member. The timeline misses an alarm that begins
        and ends between two collections. The route needs no quorum.
      parameters:
        - name: seconds
          in: query
          description: How many seconds the samples in `figures` reach back
          schema:
            type: integer
            minimum: 1
            default: 3600
      responses:
        '200':
          description: The samples and events that this node has collected
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Timeline'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
  /api/v1/cluster/members:
    get:
      tags:
        - Cluster
      operationId: getMembers
      summary: List the members
      parameters:
        - $ref: '#/components/parameters/Confirmed'
      responses:
        '200':
          description: The members of the newest configuration that this node knows
          content:
            application/json:
              schema:
                type: object
                title: MemberList
                required:
                  - config_epoch
                  - config_committed
                  - members
                  - removed
                properties:
                  config_epoch:
                    type: string
                    description: The number of the newest configuration
                  config_committed:
                    type: boolean
                    description: >-
                      Whether the newest configuration applies and is replicated, so that the next change can start
                  members:
                    type: array
                    description: The members
                    items:
                      $ref: '#/components/schemas/Member'
                  removed:
                    type: array
                    description: The ids of removed members, which are never used again
                    items:
                      type: string
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
    post:
      tags:
        - Cluster
      operationId: addMember
      summary: Add a member as a learner
      description: |-
        A learner receives the log, but does not vote. Promote it once it has caught up.

        Start the new node first, with `paxoskv node --join`. This node reads `member_id`, `name`, `http_address` and
        `grpc_address` from the new node at `peer_address`, unless the request has these fields.
      parameters:
        - $ref: '#/components/parameters/ExpectedEpoch'
      requestBody:
        required: true
        content:
          application/json:
            example:
              peer_address: node-4:3000
            schema:
              type: object
              required:
                - peer_address
              properties:
                member_id:
                  type: string
                  description: The id of the new member
                name:
                  type: string
                  description: The name of the new member
                peer_address:
                  type: string
                  description: The address for other members, as `host:port`
                http_address:
                  type: string
                  description: The address for REST clients, as `host:port`
                grpc_address:
                  type: string
                  description: The address for gRPC clients, as `host:port`
      responses:
        '201':
          description: The node was added as a learner.
          headers:
            Location:
              description: The path of the new member
              schema:
                type: string
          content:
            application/json:
              schema:
                allOf:
                  - $ref: '#/components/schemas/Changed'
                  - type: object
                    properties:
                      member_id:
                        type: string
                        description: The id of the new member
                      name:
                        type: string
                        description: The name of the new member
        '400':
          $ref: '#/components/responses/BadRequest'
        '409':
          $ref: '#/components/responses/ChangeRejected'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/cluster/members/{id}:
    parameters:
      - $ref: '#/components/parameters/MemberId'
    get:
      tags:
        - Cluster
      operationId: getMember
      summary: Show a member
      parameters:
        - $ref: '#/components/parameters/Confirmed'
      responses:
        '200':
          description: The member
          content:
            application/json:
              example:
                member_id: '0ed37ac313340764'
                name: n1
                role: voter
                peer_address: localhost:3000
                http_address: localhost:4000
                grpc_address: localhost:5000
              schema:
                $ref: '#/components/schemas/Member'
        '400':
          $ref: '#/components/responses/BadRequest'
        '404':
          $ref: '#/components/responses/NoSuchMember'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
    patch:
      tags:
        - Cluster
      operationId: updateMember
      summary: Change the name or the addresses of a member
      parameters:
        - $ref: '#/components/parameters/ExpectedEpoch'
        - name: force
          in: query
          description: Change the peer address of a voter even if the cluster could lose its quorum as a result.
          schema:
            type: boolean
      requestBody:
        required: true
        content:
          application/json:
            example:
              http_address: node-9:4000
            schema:
              type: object
              properties:
                name:
                  type: string
                  description: The new name
                peer_address:
                  type: string
                  description: The address for other members, as `host:port`
                http_address:
                  type: string
                  description: The address for REST clients, as `host:port`
                grpc_address:
                  type: string
                  description: The address for gRPC clients, as `host:port`
      responses:
        '200':
          description: The member was changed.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Changed'
        '400':
          $ref: '#/components/responses/BadRequest'
        '404':
          $ref: '#/components/responses/NoSuchMember'
        '409':
          $ref: '#/components/responses/ChangeRejected'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
    delete:
      tags:
        - Cluster
      operationId: removeMember
      summary: Remove a member permanently
      description: >-
        If the member is the leader, the cluster transfers the leadership first. The id of the member is never used again.
        While the other members still copy an undo history that only this member has, the response is `change_in_progress`.
      parameters:
        - $ref: '#/components/parameters/ExpectedEpoch'
      responses:
        '200':
          description: The member was removed.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Changed'
        '400':
          $ref: '#/components/responses/BadRequest'
        '404':
          $ref: '#/components/responses/NoSuchMember'
        '409':
          $ref: '#/components/responses/ChangeRejected'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/cluster/members/{id}/promote:
    parameters:
      - $ref: '#/components/parameters/MemberId'
    post:
      tags:
        - Cluster
      operationId: promoteMember
      summary: Promote a learner to a voter
      description: The learner must have caught up with the leader.
      parameters:
        - $ref: '#/components/parameters/ExpectedEpoch'
      responses:
        '200':
          description: The member is a voter.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Changed'
        '400':
          $ref: '#/components/responses/BadRequest'
        '404':
          $ref: '#/components/responses/NoSuchMember'
        '409':
          $ref: '#/components/responses/ChangeRejected'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/cluster/members/{id}/demote:
    parameters:
      - $ref: '#/components/parameters/MemberId'
    post:
      tags:
        - Cluster
      operationId: demoteMember
      summary: Demote a voter to a learner
      description: If the member is the leader, the cluster transfers the leadership first.
      parameters:
        - $ref: '#/components/parameters/ExpectedEpoch'
      responses:
        '200':
          description: The member is a learner.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Changed'
        '400':
          $ref: '#/components/responses/BadRequest'
        '404':
          $ref: '#/components/responses/NoSuchMember'
        '409':
          $ref: '#/components/responses/ChangeRejected'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/cluster/leader:
    put:
      tags:
        - Cluster
      operationId: transferLeadership
      summary: Transfer the leadership
      description: >-
        The node answers when the transfer is complete. Send `{}` to let the cluster choose the most suitable follower.
      requestBody:
        required: true
        content:
          application/json:
            example:
              member_id: '8000000000000002'
            schema:
              type: object
              properties:
                member_id:
                  type: string
                  description: The id of the voter that becomes the leader. The default is the most up-to-date follower.
      responses:
        '200':
          description: The member is the leader.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Changed'
        '400':
          $ref: '#/components/responses/BadRequest'
        '404':
          $ref: '#/components/responses/NoSuchMember'
        '409':
          $ref: '#/components/responses/ChangeRejected'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/usage:
    get:
      tags:
        - Usage
      operationId: getLoad
      summary: Show the load of all members in the last minute
      description: |-
        Shows the request rates by prefix, key and client, the slow requests and the watchers. The route needs no quorum.

        Only administrators see the requests and watchers of other users. Each member checks the login itself. A member is
        listed in `missing_members` if it rejects the login, or if its users differ from those of this node.

        The members count as follows:

        - Requests of all protocols count, including rejected ones. Locks, lease renewals and lease expiry do not count.
        - A transaction or revert counts once for each of its writes. A transaction without writes counts once for each
          read.
        - Watch events add to `read_bytes`, but not to `reads`. Their `api` is `watch`.
        - A range that is not a prefix counts for its first key. A long key counts for its first 256 bytes.
        - Above about 100 operations per second, a node counts a random sample. The rate of a key with fewer than 5
          samples is a lower bound.
        - The counts are in memory, so they start again when a node restarts.
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - name: delimiter
          in: query
          description: >-
            The separator that divides keys into groups, of 1 to 16 bytes. It does not count at the start of a key.
          schema:
            type: string
            default: /
        - name: limit
          in: query
          description: How many of the top entries by each of the four rates are in `prefixes`, `keys` and `clients`
          schema:
            type: integer
            minimum: 1
            maximum: 100
            default: 20
      responses:
        '200':
          description: The load
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Load'
        '400':
          $ref: '#/components/responses/BadRequest'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/usage/sizes:
    get:
      tags:
        - Usage
      operationId: getSizes
      summary: Find the largest groups of keys
      description: >-
        Returns the exact number and size of the keys below a prefix, the largest groups, and the quotas. The sizes do not
        include the history. The route needs no quorum.
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - name: delimiter
          in: query
          description: >-
            The separator that divides keys into groups, of 1 to 16 bytes. It does not count at the start of a key.
          schema:
            type: string
            default: /
        - name: limit
          in: query
          description: Maximum number of groups
          schema:
            type: integer
            minimum: 1
            maximum: 100
            default: 20
      responses:
        '200':
          description: The sizes
          content:
            application/json:
              example:
                revision: '16'
                keys: '2'
                bytes: '33'
                estimated: false
                complete: true
                prefixes:
                  - prefix: app/users/
                    keys: '1'
                    bytes: '20'
                    estimated: false
                  - key: app/color
                    keys: '1'
                    bytes: '13'
                    estimated: false
                quotas:
                  - prefix: app/
                    max_keys: '100000'
                    max_bytes: '0'
                    keys: '2'
                    bytes: '33'
                    in_force: true
              schema:
                $ref: '#/components/schemas/Sizes'
        '400':
          $ref: '#/components/responses/BadRequest'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/usage/leases:
    get:
      tags:
        - Usage
      operationId: listHeldLeases
      summary: List leases with their remaining time
      description: Returns the first leases in the order of their ids. Only `root` sees leases without keys.
      parameters:
        - name: limit
          in: query
          description: Maximum number of leases
          schema:
            type: integer
            minimum: 1
            maximum: 1000
            default: 100
      responses:
        '200':
          description: The leases
          content:
            application/json:
              example:
                revision: '15'
                leases:
                  - id: '694d8f0000000001'
                    ttl: '30'
                    remaining: '29'
                    keys: 1
                    key: workers/a
                more: false
              schema:
                $ref: '#/components/schemas/HeldLeases'
        '400':
          $ref: '#/components/responses/BadRequest'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/admin/status:
    get:
      tags:
        - Admin
      operationId: getAdminStatus
      summary: Show the identity and state of this node
      description: The node answers in every state, also before it has a cluster, and needs no other node.
      responses:
        '200':
          description: The state of the node
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AdminStatus'
  /api/v1/admin/bootstrap:
    post:
      tags:
        - Admin
      operationId: bootstrap
      summary: Form a new cluster with this node as the only member
      description: >-
        The node must run in managed mode, and must not have a cluster yet. If you repeat the request with the same ids,
        you get the same response, and nothing changes.
      requestBody:
        required: true
        content:
          application/json:
            example:
              cluster_id: 5f3e2d1c0b0a0908
              member_id: '8000000000000001'
            schema:
              type: object
              required:
                - cluster_id
                - member_id
              properties:
                cluster_id:
                  type: string
                  description: The new cluster's id, 16 hexadecimal digits that no other cluster has
                member_id:
                  type: string
                  description: The id of this node, from `GET /api/v1/admin/status`
      responses:
        '200':
          description: The node is the first member of the cluster
          content:
            application/json:
              schema:
                type: object
                title: BootstrapResult
                properties:
                  cluster_id:
                    type: string
                    description: The id of the new cluster
                  member_id:
                    type: string
                    description: The id of this node
                  config_epoch:
                    type: string
                    description: The number of the newest configuration
        '400':
          $ref: '#/components/responses/BadRequest'
        '409':
          $ref: '#/components/responses/ChangeRejected'
  /api/v1/admin/placement:
    patch:
      tags:
        - Admin
      operationId: placeMember
      summary: Change the zone, host or leader priority of this node until it restarts
      description: A field that you omit keeps its value. The route needs no other node. See src-docs/operations/zones.md.
      requestBody:
        required: true
        content:
          application/json:
            example:
              zone: east
              leader_priority: '10'
            schema:
              type: object
              properties:
                member_id:
                  type: string
                  description: The member that you want to change. If you give it, every other member answers with 409.
                zone:
                  type: string
                  description: The new zone
                host:
                  type: string
                  description: The new host
                leader_priority:
                  type: string
                  description: The new leader priority, from 0 to 1000. A JSON number is accepted too.
      responses:
        '200':
          description: The new placement
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Placement'
        '400':
          $ref: '#/components/responses/BadRequest'
        '409':
          $ref: '#/components/responses/ChangeRejected'
  /api/v1/admin/scrub:
    post:
      tags:
        - Admin
      operationId: scrub
      summary: Check the stored data of this node for corruption
      description: >-
        The node answers at once, and reads its data in the background. If its state is damaged, it replaces the state
        with a copy from another member.
      responses:
        '202':
          description: The scrub has started
          content:
            application/json:
              schema:
                type: object
                title: ScrubStarted
                properties:
                  started:
                    type: boolean
                    description: Whether the scrub has started
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/admin/compactions:
    post:
      tags:
        - Admin
      operationId: compact
      summary: Compact the history
      description: >-
        Removes the revisions before the given one, so that they cannot be read any more. The current value of every key
        stays. The nodes free the space in the background. The undo history keeps the old values.
      requestBody:
        required: true
        content:
          application/json:
            example:
              revision: '5'
            schema:
              type: object
              required:
                - revision
              properties:
                revision:
                  type: string
                  description: The oldest revision to keep
      responses:
        '200':
          description: The history is compacted
          content:
            application/json:
              example:
                compact_revision: '5'
                revision: '22'
              schema:
                type: object
                title: CompactionResult
                properties:
                  compact_revision:
                    type: string
                    description: The oldest revision that is kept
                  revision:
                    type: string
                    description: The store's revision
        '400':
          $ref: '#/components/responses/BadRequest'
        '410':
          $ref: '#/components/responses/Gone'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/admin/quotas:
    get:
      tags:
        - Admin
      operationId: listQuotas
      summary: List all quotas and their usage
      responses:
        '200':
          description: The quotas, ordered by prefix
          content:
            application/json:
              example:
                quotas:
                  - prefix: app/
                    max_keys: '100000'
                    max_bytes: '0'
                    keys: '2'
                    bytes: '33'
                    in_force: true
              schema:
                $ref: '#/components/schemas/QuotaList'
        '403':
          $ref: '#/components/responses/Forbidden'
        '503':
          $ref: '#/components/responses/Unavailable'
    put:
      tags:
        - Admin
      operationId: setQuota
      summary: Set the quota of a prefix
      description: >-
        Give `max_keys`, `max_bytes` or both, as in `PUT /api/v1/admin/quotas?prefix=app/&max_keys=100000`. The node
        answers when all existing keys have been counted. See src-docs/operations/quotas.md.
      parameters:
        - $ref: '#/components/parameters/QuotaPrefix'
        - name: max_keys
          in: query
          description: The maximum number of keys
          schema:
            type: string
        - name: max_bytes
          in: query
          description: The maximum size of the keys and their current values, in bytes
          schema:
            type: string
      responses:
        '200':
          description: The quota applies.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/QuotaChange'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
    delete:
      tags:
        - Admin
      operationId: removeQuota
      summary: Remove a quota
      parameters:
        - $ref: '#/components/parameters/QuotaPrefix'
      responses:
        '200':
          description: The quota was removed.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/QuotaChange'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/admin/classes:
    get:
      tags:
        - Admin
      operationId: listClasses
      summary: List all classes of requests
      responses:
        '200':
          description: The classes, ordered by name
          content:
            application/json:
              example:
                classes:
                  - name: batch
                    users: []
                    roles: []
                    prefixes:
                      - jobs/
                    weight: 1
                    max_requests_per_second: '0'
                    max_bytes_per_second: '0'
              schema:
                $ref: '#/components/schemas/RequestClassList'
        '403':
          $ref: '#/components/responses/Forbidden'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/admin/classes/{name}:
    put:
      tags:
        - Admin
      operationId: setClass
      summary: Create or replace a class of requests
      description: >-
        A class selects requests by user, role or key prefix, and gives them a weight and rate limits. See
        src-docs/how-to/share-a-cluster.md.
      parameters:
        - $ref: '#/components/parameters/ClassName'
      requestBody:
        required: true
        content:
          application/json:
            example:
              prefixes:
                - jobs/
              weight: 1
            schema:
              $ref: '#/components/schemas/RequestClass'
      responses:
        '200':
          description: The class applies.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ClassChange'
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
    delete:
      tags:
        - Admin
      operationId: removeClass
      summary: Remove a class of requests
      parameters:
        - $ref: '#/components/parameters/ClassName'
      responses:
        '200':
          description: The class was removed
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ClassChange'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/admin/follow:
    get:
      tags:
        - Admin
      operationId: getFollowProgress
      summary: Show the progress of a migration from etcd
      description: >-
        This is a linearizable read, so it needs a quorum. It needs the role `root`. A cluster that has never followed an
        etcd has the phase `live` and the attempt 0. See src-docs/how-to/follow-etcd.md.
      responses:
        '200':
          description: The progress
          content:
            application/json:
              example:
                phase: live
                attempt: '0'
                final_revision: '0'
                disarmed: false
                holds_leases: false
                revision: '16'
                lag_millis: '0'
                report_age_millis: '-1'
                compared_revision: '0'
                failure: ''
                obstacles: []
              schema:
                type: object
                title: FollowProgress
                required:
                  - phase
                  - attempt
                  - final_revision
                  - disarmed
                  - holds_leases
                  - revision
                  - lag_millis
                  - report_age_millis
                  - compared_revision
                  - failure
                  - obstacles
                properties:
                  phase:
                    type: string
                    description: >-
                      `following` while the cluster copies etcd, `sealed` during a cut-over, and `live` when it accepts
                      writes
                  attempt:
                    type: string
                    description: The number of cut-overs that have begun
                  final_revision:
                    type: string
                    description: The last revision of the fenced etcd, or 0 until this attempt has copied it
                  disarmed:
                    type: boolean
                    description: Whether the fence that stops writes to etcd was found removed during this attempt
                  holds_leases:
                    type: boolean
                    description: >-
                      Whether the cluster is live, but keeps the copied leases from expiring because etcd may still renew
                      them
                  revision:
                    type: string
                    description: The store's revision
                  lag_millis:
                    type: string
                    description: How far the copy lags behind etcd, according to the last report of `paxoskv follow run`
                  report_age_millis:
                    type: string
                    description: The time since that report, or -1 if there is none
                  compared_revision:
                    type: string
                    description: The revision at which both stores were found equal, or 0 if there is none
                  failure:
                    type: string
                    description: Why the copy is unusable. It is empty if the copy is usable.
                  obstacles:
                    type: array
                    description: What prevents a cut-over
                    items:
                      type: string
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/admin/hash:
    get:
      tags:
        - Admin
      operationId: getHash
      summary: Compute a hash of all keys and values
      description: >-
        The request reads the whole store, by default at the current revision. Nodes of the same version return the same
        hash for the same revision.
      parameters:
        - $ref: '#/components/parameters/Revision'
        - $ref: '#/components/parameters/Consistency'
      responses:
        '200':
          description: The hash
          content:
            application/json:
              example:
                hash: '0d83de67a3c9775b'
                revision: '16'
                compact_revision: '0'
                member_id: '0ed37ac313340764'
              schema:
                type: object
                title: StoreHash
                required:
                  - hash
                  - revision
                  - compact_revision
                  - member_id
                properties:
                  hash:
                    type: string
                    description: The hash, as 16 hexadecimal digits
                  revision:
                    type: string
                    description: The revision that was hashed
                  compact_revision:
                    type: string
                    description: The history before this revision has been compacted.
                  member_id:
                    type: string
                    description: The id of the member that computed the hash
        '400':
          $ref: '#/components/responses/BadRequest'
        '410':
          $ref: '#/components/responses/Gone'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/admin/log:
    get:
      tags:
        - Admin
      operationId: getLogPage
      summary: Read a page of the applied log
      description: |-
        Returns log entries that this node has applied, for programs that copy the log. It needs the role `root`, because
        the log also contains deleted values. The audit log records a reader at most once a minute.

        The response is binary and big-endian:

        | bytes | content |
        |---|---|
        | 1 | the format, which is 1 |
        | 8 | the cluster id |
        | 8 | the oldest log index that the node has |
        | 8 | the last log index that the node has applied |
        | 8 | a time in milliseconds since 1970, or 0 for a stale read |
        | 8 | the log index of the first entry |
        | 4 | the number of entries |
        | for each entry | its length in 4 bytes, and the entry in the format of the journal (see src-docs/internals/storage.md) |
        | 4 | the number of hashes |
        | 16 for each hash | a log index, and the node's chain hash after that entry (see src-docs/internals/state-machine.md) |

        The node has applied every write that was acknowledged before the time in the page.
      parameters:
        - name: from
          in: query
          description: The log index of the first entry. Without it, the page has no entries.
          schema:
            type: integer
            format: int64
            minimum: 1
        - name: max_bytes
          in: query
          description: >-
            The maximum size of the entries. The default and the upper limit are 4 MiB. The first entry is included even
            if it is larger.
          schema:
            type: integer
            format: int64
            minimum: 1
        - name: keep
          in: query
          description: >-
            Ask the node to keep its log from this index on. The node does so within limits of size and time, and only
            until it restarts. See src-docs/operations/archive.md.
          schema:
            type: integer
            format: int64
            minimum: 1
        - $ref: '#/components/parameters/Consistency'
      responses:
        '200':
          description: >-
            The page. It has no entries if the node does not have the entry `from` yet, or not any more. In the second
            case, the oldest log index in the page is above `from`.
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /api/v1/admin/archiver:
    put:
      tags:
        - Admin
      operationId: reportArchiverError
      summary: Report an error of the archiver to this node
      description: >-
        An archiver repeats this request while its error lasts. The request concerns only this node, and needs the role
        `root`.
      parameters:
        - name: error
          in: query
          required: true
          description: The text of the error. The node keeps 500 characters.
          schema:
            type: string
      responses:
        '204':
          description: The node has recorded the error.
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
    delete:
      tags:
        - Admin
      operationId: retireArchiver
      summary: Make this node forget its archiver
      description: >-
        After you have stopped an archiver permanently, send this request to each member to end the alarm about it. It needs
        the role `root`.
      responses:
        '204':
          description: The node has forgotten the archiver.
        '400':
          $ref: '#/components/responses/BadRequest'
        '403':
          $ref: '#/components/responses/Forbidden'
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/admin/snapshot:
    get:
      tags:
        - Admin
      operationId: getSnapshot
      summary: Download a snapshot of the whole store
      description: |-
        Streams a snapshot file that contains every write that was acknowledged before the request. The route needs a
        quorum. The response has the headers `X-KV-Revision` and `Content-Disposition`, but no `Content-Length`. A node
        sends two snapshots at once, and further requests wait.

        If an error occurs during the download, the node breaks the connection. Therefore check the file with
        `paxoskv snapshot status`, or download it with `paxoskv snapshot save`, which verifies it while it arrives. See
        src-docs/operations/backup-and-restore.md.
      parameters:
        - name: max_format
          in: query
          description: The newest format that the client can read. The default is 2, format 3 restores faster, and 1 is rejected.
          schema:
            type: integer
        - name: rescue
          in: query
          description: >-
            A node whose files are missing sends its last state, and needs no quorum. See
            src-docs/operations/node-is-out.md.
          schema:
            type: boolean
            default: false
      responses:
        '200':
          description: The snapshot
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        '429':
          $ref: '#/components/responses/Overloaded'
        '503':
          $ref: '#/components/responses/Unavailable'
        '504':
          $ref: '#/components/responses/Unknown'
  /health:
    get:
      tags:
        - Probes
      operationId: health
      summary: Check whether the node serves linearizable requests
      parameters:
        - name: serializable
          in: query
          description: Ignore a missing leader.
          schema:
            type: boolean
            default: false
        - name: exclude
          in: query
          description: The alarms to ignore, such as `NOSPACE`
          schema:
            type: array
            items:
              type: string
      responses:
        '200':
          description: The node is healthy.
          content:
            application/json:
              example:
                health: 'true'
                reason: ''
              schema:
                type: object
                title: EtcdHealth
                properties:
                  health:
                    type: string
                    description: '`true` or `false`'
                  reason:
                    type: string
                    description: Why the node is not healthy
        '503':
          description: The node is not healthy.
          content:
            application/json:
              schema:
                type: object
                properties:
                  health:
                    type: string
                    description: '`false`'
                  reason:
                    type: string
                    description: Why the node is not healthy
  /version:
    get:
      tags:
        - Probes
      operationId: version
      summary: Show the etcd version of the gRPC API
      responses:
        '200':
          description: The versions
          content:
            application/json:
              schema:
                type: object
                title: EtcdVersion
                properties:
                  etcdserver:
                    type: string
                    description: The etcd version that this node reports
                  etcdcluster:
                    type: string
                    description: The etcd version that it reports for the cluster
                  storage:
                    type: string
                    description: The etcd version that it reports for its storage
  /livez:
    get:
      tags:
        - Probes
      operationId: live
      summary: Check whether the process should keep running
      description: The check needs no quorum.
      responses:
        '200':
          description: The node is live.
          content:
            text/plain:
              schema:
                type: string
        '503':
          description: The node is not live. The body has the reason.
          content:
            text/plain:
              schema:
                type: string
  /readyz:
    get:
      tags:
        - Probes
      operationId: ready
      summary: Check whether the node serves linearizable requests
      parameters:
        - name: exclude
          in: query
          description: The checks to skip. With `linearizable_read`, the node ignores a missing leader.
          schema:
            type: array
            items:
              type: string
      responses:
        '200':
          description: The node is ready.
          content:
            text/plain:
              schema:
                type: string
        '503':
          description: The node is not ready. The body has the reason.
          content:
            text/plain:
              schema:
                type: string
components:
  securitySchemes:
    password:
      type: http
      scheme: basic
    token:
      type: http
      scheme: bearer
      description: A token from `POST /api/v1/auth/login`
  parameters:
    AuthName:
      name: name
      in: path
      required: true
      description: The name of the user or role
      schema:
        type: string
    AuthRole:
      name: role
      in: path
      required: true
      description: The name of the role
      schema:
        type: string
    LeaseId:
      name: id
      in: path
      required: true
      description: The id of the lease
      schema:
        type: string
    Key:
      name: key
      in: path
      required: true
      description: The key, which is the rest of the path including slashes. The node percent-decodes it once.
      schema:
        type: string
    KeyBase64:
      name: key_base64
      in: query
      description: The key in base64. Use it instead of a key in the path, as in `/api/v1/kv?key_base64=YQ==`.
      schema:
        type: string
    Revision:
      name: revision
      in: query
      description: Read the store as it was at this revision.
      schema:
        type: integer
        format: int64
        minimum: 1
    At:
      name: at
      in: query
      description: >-
        A revision (`42`), a time in RFC 3339 (write `+` as `%2B`), or a distance from now by the node's clock (`-1h30m`)
      schema:
        type: string
    Once:
      name: once
      in: query
      description: Make the write exactly once. It also needs the header `X-KV-Once`.
      schema:
        type: boolean
        default: false
    Erased:
      name: X-KV-Erased
      in: header
      description: >-
        With `mark`, the response has erased values too, which you must not take for empty ones. Without it, a list of
        versions ends before the first erased one, and a diff with one fails with 410.
      schema:
        type: string
        enum:
          - mark
    OnceHeader:
      name: X-KV-Once
      in: header
      description: The id of an exactly-once write, as `SESSION/SEQUENCE/MARK`. See `POST /api/v1/sessions`.
      schema:
        type: string
    Consistency:
      name: consistency
      in: query
      description: >-
        A `linearizable` read includes every write that was acknowledged before the request. A `stale` read needs no
        quorum, and shows what this node has applied, which can be outdated. With a `revision`, a stale read first waits
        until the node has caught up to it.
      schema:
        type: string
        enum:
          - linearizable
          - stale
        default: linearizable
    Prefix:
      name: prefix
      in: query
      description: Only keys that start with this text
      schema:
        type: string
    ClassName:
      name: name
      in: path
      required: true
      description: The name of the class, of up to 63 lowercase letters, digits and hyphens
      schema:
        type: string
    QuotaPrefix:
      name: prefix
      in: query
      required: true
      description: The prefix of the keys. An empty prefix means all keys.
      schema:
        type: string
    Confirmed:
      name: confirmed
      in: query
      description: Have a quorum confirm that the configuration is current. Without a quorum, the request then fails.
      schema:
        type: boolean
        default: false
    MemberId:
      name: id
      in: path
      required: true
      description: The id of the member
      schema:
        type: string
    ExpectedEpoch:
      name: expected_epoch
      in: query
      required: true
      description: >-
        The `config_epoch` from `GET /api/v1/cluster` on which your change is based. If the configuration has changed
        since, the response is 409 `epoch_mismatch`.
      schema:
        type: string
    Author:
      name: author
      in: query
      description: >-
        Only the changes of this user. A revert keeps the changes of other users, and each key that another user wrote
        last. Only an administrator may name another user.
      schema:
        type: string
    Start:
      name: start
      in: query
      description: Only keys from this one on
      schema:
        type: string
    End:
      name: end
      in: query
      description: Only keys before this one
      schema:
        type: string
  responses:
    Unauthorized:
      description: There is no valid login
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    Forbidden:
      description: No role of the user permits the request
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    Conflict:
      description: >-
        The request conflicts with the current state. For example, the name exists already, or another step must come
        first.
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    TextBadRequest:
      description: >-
        The key or the token is missing or malformed, and nothing was done. The text starts with `key is required`,
        `bad percent-encoding`, `token is required` or `token must be a 64-bit integer`.
      content:
        text/plain:
          schema:
            type: string
    TextNotFound:
      description: '`key not found`'
      content:
        text/plain:
          schema:
            type: string
    TextTooLarge:
      description: The key or the value is too large, and nothing was done. The text has the limit.
      content:
        text/plain:
          schema:
            type: string
    TextUnavailable:
      description: The node has no leader, is overloaded, or does not serve. Nothing was done, so you can retry.
      content:
        text/plain:
          schema:
            type: string
    TextUnknown:
      description: The request timed out. The outcome of a write is unknown.
      content:
        text/plain:
          schema:
            type: string
    TextNoSpace:
      description: The store is full, and nothing was done.
      content:
        text/plain:
          schema:
            type: string
    BadRequest:
      description: The request is invalid
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    NotFound:
      description: The key, lease, lock, user, role, quota or class does not exist.
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    NoSuchMember:
      description: The member does not exist
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    ChangeRejected:
      description: The node has rejected a change of the cluster. `code` is the reason, and `detail` says what to do.
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    Gone:
      description: The revision has been compacted, or is older than the undo history.
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    PreconditionFailed:
      description: The condition in `If-Match` or `If-None-Match` does not hold. The response has the current `ETag`.
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    TooLarge:
      description: The key, the value or the whole request is too large.
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    UriTooLong:
      description: The key is too long for a URI
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    Overloaded:
      description: The node is overloaded, and nothing was done. Retry after the time in the header `Retry-After`.
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    Unavailable:
      description: >-
        The node cannot serve the request, usually because it has no leader or no quorum. Retry after the time in the
        header `Retry-After`, or use another node.
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    Unknown:
      description: The request timed out. `outcome` says whether it may have taken effect.
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    NoSpace:
      description: The store is full or a quota is reached, and nothing was done.
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
  schemas:
    Revision:
      type: object
      required:
        - revision
      properties:
        revision:
          type: string
          description: The store's revision
    LeaseList:
      type: object
      required:
        - revision
        - leases
      properties:
        revision:
          type: string
          description: The store's revision
        leases:
          type: array
          description: The ids of all leases
          items:
            type: string
    GrantedLease:
      type: object
      required:
        - id
        - ttl
      properties:
        id:
          type: string
          description: The id of the lease or session
        ttl:
          type: string
          description: Seconds until the lease expires without a renewal
    RenewedLease:
      type: object
      required:
        - ttl
      properties:
        ttl:
          type: string
          description: Seconds until the lease expires without a renewal
    Lease:
      type: object
      required:
        - id
        - ttl
        - remaining
        - keys
        - revision
      properties:
        id:
          type: string
          description: The id of the lease
        ttl:
          type: string
          description: The TTL in seconds, which each renewal starts again
        remaining:
          type: string
          description: Seconds until the lease expires without a renewal
        keys:
          type: array
          description: The attached keys, which are deleted when the lease ends
          items:
            type: object
            properties:
              key:
                type: string
                description: The key
              key_base64:
                type: string
        revision:
          type: string
          description: The store's revision
    Lock:
      type: object
      required:
        - lease
        - revision
      properties:
        key:
          type: string
          description: The key that exists while the lease owns the lock
        key_base64:
          type: string
        lease:
          type: string
          description: The id of the lease that owns the lock
        revision:
          type: string
          description: The fencing token, which is higher for each new owner
    LockOwner:
      type: object
      required:
        - lease
        - revision
      properties:
        key:
          type: string
          description: The key that exists while the lease owns the lock
        key_base64:
          type: string
        value:
          type: string
          description: The description that the owner has given
        value_base64:
          type: string
        lease:
          type: string
          description: The id of the lease that owns the lock
        revision:
          type: string
          description: The fencing token, which is higher for each new owner
    AuthStatus:
      type: object
      required:
        - enabled
        - auth_revision
      properties:
        enabled:
          type: boolean
          description: Whether clients have to log in
        auth_revision:
          type: string
          description: The number of changes of users and roles
    ClassChange:
      type: object
      required:
        - revision
      properties:
        revision:
          type: string
          description: The store's revision, which a change of a class does not raise
    RequestClassList:
      type: object
      required:
        - classes
      properties:
        classes:
          type: array
          description: The classes
          items:
            $ref: '#/components/schemas/RequestClass'
    RequestClass:
      type: object
      description: A class of requests. It needs at least one entry in `users`, `roles` or `prefixes`.
      properties:
        name:
          type: string
          description: The name of the class. It is optional in a request.
        users:
          type: array
          items:
            type: string
          description: The users that the class matches. Without users and roles, it matches every client.
        roles:
          type: array
          items:
            type: string
          description: The class matches the users that have one of these roles.
        prefixes:
          type: array
          items:
            type: string
          description: The key prefixes that the class matches. Without prefixes, it matches every key.
        prefixes_base64:
          type: array
          items:
            type: string
          description: The prefixes that are not UTF-8
        weight:
          type: integer
          description: >-
            The relative share of the node that the class gets under overload, from 1 to 1000. The default is 10.
        max_requests_per_second:
          type: string
          description: The limit for requests on each node, or 0 for no limit
        max_bytes_per_second:
          type: string
          description: The limit for bytes on each node, or 0 for no limit
    QuotaChange:
      type: object
      required:
        - revision
      properties:
        revision:
          type: string
          description: The revision of the store
    QuotaList:
      type: object
      required:
        - quotas
      properties:
        quotas:
          type: array
          description: The quotas
          items:
            $ref: '#/components/schemas/Quota'
    Quota:
      type: object
      description: The limits and the usage of a prefix
      required:
        - max_keys
        - max_bytes
        - keys
        - bytes
        - in_force
      properties:
        prefix:
          type: string
          description: The prefix of the keys
        prefix_base64:
          type: string
          description: Only if the prefix is not UTF-8
        max_keys:
          type: string
          description: The maximum number of keys, or 0 for no limit
        max_bytes:
          type: string
          description: The maximum size of the keys and their current values, or 0 for no limit
        keys:
          type: string
          description: The current number of keys
        bytes:
          type: string
          description: The current size of the keys and their values
        in_force:
          type: boolean
          description: Whether the quota applies yet. It applies once all existing keys have been counted.
    AuthChange:
      type: object
      required:
        - auth_revision
      properties:
        auth_revision:
          type: string
          description: The number of changes of users and roles
    Token:
      type: object
      required:
        - token
        - expires_in
      properties:
        token:
          type: string
          description: 'The token for the header `Authorization: Bearer TOKEN`'
        expires_in:
          type: string
          description: The seconds after which the token expires if it is not used
    UserList:
      type: object
      required:
        - users
      properties:
        users:
          type: array
          description: The names of all users
          items:
            type: string
    User:
      type: object
      required:
        - name
        - has_password
        - roles
      properties:
        name:
          type: string
          description: The name of the user
        has_password:
          type: boolean
          description: Whether the user can log in with a password
        roles:
          type: array
          description: The names of the user's roles
          items:
            type: string
    RoleList:
      type: object
      required:
        - roles
      properties:
        roles:
          type: array
          description: The names of all roles
          items:
            type: string
    Role:
      type: object
      required:
        - name
        - permissions
      properties:
        name:
          type: string
          description: The name of the role
        permissions:
          type: array
          description: Each permission is for one `key`, or for the keys from `start` to `end`.
          items:
            type: object
            description: A permission for one key, or for the keys from start to end
            required:
              - access
            properties:
              access:
                type: string
                description: What the role may do with the keys
                enum:
                  - read
                  - write
                  - readwrite
              key:
                type: string
                description: The key
              key_base64:
                type: string
              start:
                type: string
                description: The first key of the range
              start_base64:
                type: string
              end:
                type: string
                description: The end of the range, exclusive
              end_base64:
                type: string
    Entry:
      type: object
      description: A key with its value and revisions
      required:
        - create_revision
        - mod_revision
        - version
      properties:
        key:
          type: string
          description: The key
        key_base64:
          type: string
        value:
          type: string
          description: The value
        value_base64:
          type: string
        create_revision:
          type: string
          description: The revision that created the key
        mod_revision:
          type: string
          description: The revision of the key's last write
        version:
          type: string
          description: The number of writes since the key was created
        lease:
          type: string
          description: The id of the key's lease, if it has one
        size:
          type: integer
          description: The size of the value in bytes. Only a list with `delimiter` has it.
    Page:
      type: object
      required:
        - revision
      properties:
        revision:
          type: string
          description: The revision that the page shows
        items:
          type: array
          description: The keys, in ascending order of their bytes
          items:
            $ref: '#/components/schemas/Entry'
        cursor:
          type: string
          description: Send it to get the next page. It is missing on the last page.
        count:
          type: integer
          format: int64
          description: The number of keys. Only a list with `count_only` or `delimiter` has it.
        folders:
          type: array
          description: The folders directly below the prefix. Only a list with `delimiter` has them.
          items:
            $ref: '#/components/schemas/Folder'
    Transaction:
      type: object
      additionalProperties: false
      properties:
        compare:
          type: array
          description: >-
            The conditions. Each has a `key` and exactly one of `version`, `create_revision`, `mod_revision`, `lease` and
            `value`. Without conditions, `success` runs.
          items:
            type: object
            description: A key and exactly one field to compare with
            additionalProperties: false
            properties:
              key:
                type: string
                description: The key to examine
              key_base64:
                type: string
              operator:
                type: string
                description: The comparison, with the key's field on the left and your operand on the right
                enum:
                  - '='
                  - '!='
                  - '<'
                  - '>'
                default: '='
              version:
                type: string
                description: Compare the number of writes since the key was created. It is 0 if the key does not exist.
              create_revision:
                type: string
                description: Compare the revision that created the key. It is 0 if the key does not exist.
              mod_revision:
                type: string
                description: Compare the revision of the key's last write. It is 0 if the key does not exist.
              lease:
                type: string
                description: Compare the id of the key's lease, in hexadecimal. It is 0 if the key does not exist.
              value:
                type: string
                description: Compare the value. This condition never holds if the key does not exist.
              value_base64:
                type: string
        success:
          type: array
          description: The operations that run if all conditions hold
          items:
            $ref: '#/components/schemas/Operation'
        failure:
          type: array
          description: The operations that run otherwise
          items:
            $ref: '#/components/schemas/Operation'
    Operation:
      type: object
      description: One step of a transaction. It has exactly one of `put`, `delete` and `get`.
      additionalProperties: false
      properties:
        put:
          type: object
          description: Write a key.
          additionalProperties: false
          properties:
            key:
              type: string
              description: The key
            key_base64:
              type: string
            value:
              type: string
              description: The value
            value_base64:
              type: string
            lease:
              type: string
              description: The id of a lease to attach the key to, in hexadecimal
        delete:
          type: object
          description: Delete keys. Give `key`, or `prefix`, or `start` and `end`.
          additionalProperties: false
          properties:
            key:
              type: string
              description: One key
            key_base64:
              type: string
            prefix:
              type: string
              description: All keys with this prefix
            prefix_base64:
              type: string
            start:
              type: string
              description: The first key of the range
            start_base64:
              type: string
            end:
              type: string
              description: The end of the range, exclusive
            end_base64:
              type: string
        get:
          type: object
          description: Read keys. Give `key`, or `prefix`, or `start` and `end`.
          additionalProperties: false
          properties:
            key:
              type: string
              description: One key
            key_base64:
              type: string
            prefix:
              type: string
              description: All keys with this prefix
            prefix_base64:
              type: string
            start:
              type: string
              description: The first key of the range
            start_base64:
              type: string
            end:
              type: string
              description: The end of the range, exclusive
            end_base64:
              type: string
            limit:
              type: integer
              description: The maximum number of keys
              minimum: 1
              maximum: 10000
              default: 1000
            keys_only:
              type: boolean
              description: Omit the values.
              default: false
    TransactionResult:
      type: object
      required:
        - succeeded
        - revision
        - results
      properties:
        succeeded:
          type: boolean
          description: Whether all conditions held
        revision:
          type: string
          description: The store's revision after the transaction
        results:
          type: array
          description: One result for each operation that ran
          items:
            $ref: '#/components/schemas/OperationResult'
    OperationResult:
      type: object
      properties:
        mod_revision:
          type: string
          description: For a `put`, the revision of the write
        deleted:
          type: integer
          format: int64
          description: For a `delete`, the number of deleted keys
        items:
          type: array
          description: For a `get`, the keys that it found
          items:
            $ref: '#/components/schemas/Entry'
        more:
          type: boolean
          description: For a `get`, whether it omitted keys beyond its limit
    Diff:
      type: object
      required:
        - from_revision
        - revision
        - items
      properties:
        from_revision:
          type: string
          description: The older revision, which is the same on all pages
        revision:
          type: string
          description: The newer revision, which is the same on all pages
        atomic:
          type: boolean
          description: Whether a revert of all pages is one transaction. Only the last page has it.
        items:
          type: array
          description: >-
            The differences. `before` is the state of a key at the older point, and `after` at the newer one. Each is
            missing if the key does not exist there. `last_change` is its last write or deletion up to the newer point.
          items:
            type: object
            title: Difference
            description: "`before` and `after` are missing where the key does not exist"
            required:
              - change
            properties:
              change:
                type: string
                description: What happened to the key
                enum:
                  - created
                  - changed
                  - deleted
              action:
                type: string
                description: >-
                  What a revert would do: `restore` a deleted key, `reset` a changed key, `delete` a created key, `skip` a
                  key because it had or has a lease, `keep` a key because a write that `undo` or `author` does not select
                  came last, or nothing (`erased`) because one of the two values is erased, and therefore empty here
              key:
                type: string
                description: The key
              key_base64:
                type: string
              before:
                $ref: '#/components/schemas/KeyState'
              after:
                $ref: '#/components/schemas/KeyState'
              last_change:
                $ref: '#/components/schemas/Origin'
        cursor:
          type: string
          description: Send it to get the next page. It is missing on the last page.
    KeyState:
      type: object
      description: The state of a key at one point
      required:
        - create_revision
        - mod_revision
        - version
      properties:
        value:
          type: string
          description: The value
        value_base64:
          type: string
        create_revision:
          type: string
          description: The revision that created the key
        mod_revision:
          type: string
          description: The revision of the key's last write
        version:
          type: string
          description: The number of writes since the key was created
        lease:
          type: string
          description: The id of the key's lease, if it has one
    RevertedPart:
      type: object
      required:
        - reverted
        - skipped
        - left
      properties:
        reverted:
          type: integer
          format: int64
          description: The number of keys that this request has put back into their old state
        skipped:
          type: integer
          format: int64
          description: The number of keys that it has skipped because they had or have a lease
        left:
          type: array
          description: The keys that it could not revert
          items:
            type: object
            title: KeyLeftAlone
            required:
              - reason
            properties:
              key:
                type: string
                description: The key
              key_base64:
                type: string
              reason:
                type: string
                description: >-
                  `changed` if the key changed after `plan_revision` or after the selected changes, `too_large` if it is
                  too large for a conditional write, or `erased` if its old value is erased
                enum:
                  - changed
                  - too_large
                  - erased
        cursor:
          type: string
          description: Send it to execute the next part. It is missing after the last part.
    Origin:
      type: object
      description: When and by whom a change was made
      required:
        - revision
      properties:
        revision:
          type: string
          description: The revision of the change
        time:
          type: string
          description: The time of the revision, to the second and in RFC 3339. It is missing if it is unknown.
        user:
          type: string
          description: >-
            The user who made the revision. It is missing if the author is unknown, or if the client may not see
            this user.
        user_hidden:
          type: boolean
          description: >-
            `true` if the client may not see the user who made the revision. Otherwise it is missing.
        lease_expired:
          type: boolean
          description: >-
            `true` if the expiry of a lease is known to have made the revision, which then has no `user`.
            Otherwise it is missing.
    Changes:
      type: object
      required:
        - from_revision
        - revision
        - items
        - authors
      properties:
        from_revision:
          type: string
          description: The changes of this page are after this revision, or continue a revision of the previous page.
        revision:
          type: string
          description: The last revision of the period, which is the same on all pages
        items:
          type: array
          description: The changes, oldest first. It is empty with `by_author`.
          items:
            type: object
            title: ListedChange
            required:
              - type
              - revision
            properties:
              type:
                type: string
                description: '`put` or `delete`'
              key:
                type: string
                description: The key
              key_base64:
                type: string
              revision:
                type: string
                description: The revision of the change
              time:
                type: string
                description: The time of the revision, to the second and in RFC 3339. It is missing if it is unknown.
              user:
                type: string
                description: >-
                  The user who made the revision. It is missing if the author is unknown, or if the client may not see
                  this user.
              user_hidden:
                type: boolean
                description: >-
                  `true` if the client may not see the user who made the revision. Otherwise it is missing.
              lease_expired:
                type: boolean
                description: >-
                  `true` if the expiry of a lease is known to have made the revision, which then has no `user`.
                  Otherwise it is missing.
        authors:
          type: array
          description: With `by_author`, one entry for each author, whom `first` names. Otherwise it is empty.
          items:
            type: object
            title: AuthorTally
            required:
              - puts
              - deletes
              - first
              - last
            properties:
              puts:
                type: integer
                format: int64
                description: The number of writes of keys
              deletes:
                type: integer
                format: int64
                description: The number of deletions of keys
              first:
                $ref: '#/components/schemas/Origin'
              last:
                $ref: '#/components/schemas/Origin'
        cursor:
          type: string
          description: Send it to get the next page. It is missing on the last page.
    PastKeys:
      type: object
      required:
        - revision
        - items
      properties:
        revision:
          type: string
          description: The revision that the page shows
        items:
          type: array
          description: The keys, in ascending order of their bytes
          items:
            type: object
            title: PastKey
            required:
              - create_revision
              - mod_revision
              - version
            properties:
              key:
                type: string
                description: The key
              key_base64:
                type: string
              value:
                type: string
                description: The value
              value_base64:
                type: string
              erased:
                type: boolean
                description: '`true` if the value is erased. The item then has no value.'
              create_revision:
                type: string
                description: The revision that created the key
              mod_revision:
                type: string
                description: The revision of the key's last write
              version:
                type: string
                description: The number of writes since the key was created
              lease:
                type: string
                description: The id of the key's lease, if it has one
        cursor:
          type: string
          description: Send it to get the next page. It is missing on the last page.
    ErasedHistory:
      type: object
      required:
        - revision
        - pending_members
      properties:
        revision:
          type: string
          description: The values that were replaced or deleted up to this revision are erased.
        pending_members:
          type: array
          description: The names of the members that have not confirmed the erasure, and apply it when they are back
          items:
            type: string
    History:
      type: object
      properties:
        revision:
          type: string
          description: The store's revision
        compact_revision:
          type: string
          description: Reads and watches cannot use older revisions.
        oldest_revision:
          type: string
          description: All changes after this revision are known.
        items:
          type: array
          description: The versions, newest first
          items:
            type: object
            required:
              - mod_revision
            properties:
              mod_revision:
                type: string
                description: The revision that wrote this version, or deleted the key
              time:
                type: string
                description: The time of the revision, to the second and in RFC 3339. It is missing if it is unknown.
              user:
                type: string
                description: >-
                  The user who made the revision. It is missing if the author is unknown, or if the client may not see
                  this user.
              user_hidden:
                type: boolean
                description: >-
                  `true` if the client may not see the user who made the revision. Otherwise it is missing.
              lease_expired:
                type: boolean
                description: >-
                  `true` if the expiry of a lease is known to have made the revision, which then has no `user`. Otherwise
                  it is missing.
              deleted:
                type: boolean
                description: '`true` if this revision deleted the key. The item then has no value.'
              erased:
                type: boolean
                description: '`true` if the value is erased. The item then has no value.'
              value:
                type: string
                description: The value
              value_base64:
                type: string
              create_revision:
                type: string
                description: The revision that created the key
              version:
                type: string
                description: The number of writes since the key was created
              lease:
                type: string
                description: The id of the key's lease, if it has one
        cursor:
          type: string
          description: Send it to get the older versions. It is missing on the last page.
    Member:
      type: object
      required:
        - member_id
        - name
        - role
        - peer_address
        - http_address
        - grpc_address
      properties:
        member_id:
          type: string
          description: The id of the member
        name:
          type: string
          description: The name of the member
        role:
          type: string
          description: Whether the member votes
          enum:
            - voter
            - learner
        peer_address:
          type: string
          description: The address for other members, as `host:port`
        http_address:
          type: string
          description: The address for REST clients, as `host:port`
        grpc_address:
          type: string
          description: The address for gRPC clients, as `host:port`
        progress:
          type: object
          description: The replication progress of the member. Only the leader reports it.
          properties:
            connected:
              type: boolean
              description: Whether the leader has heard from the member recently
            commit_index:
              type: string
              description: The last log index that the member knows to be committed
            durable_index:
              type: string
              description: The last log index that the member has recorded on its disk as committed
            lag:
              type: string
              description: The commit index of the leader minus the commit index of the member
            protocol_version:
              type: integer
              description: The member's version of the protocol between members
    Changed:
      type: object
      required:
        - config_epoch
        - log_index
      properties:
        config_epoch:
          type: string
          description: The number of the current configuration
        log_index:
          type: string
          description: The log index of that configuration
    Placement:
      type: object
      description: Where a member runs, and its priority as a leader
      required:
        - zone
        - host
        - leader_priority
      properties:
        zone:
          type: string
          description: The zone. It is empty if it is not set.
        host:
          type: string
          description: The host. It is empty if it is not set.
        leader_priority:
          type: integer
          description: The cluster prefers a voter with a higher priority as its leader.
    AdminStatus:
      type: object
      properties:
        placement:
          $ref: '#/components/schemas/Placement'
        state:
          type: string
          description: The state of this node, as in `GET /api/v1/cluster`
        detail:
          type: string
          description: >-
            What the node is waiting for, or why it stopped. The text can change between releases, so programs should read
            `detail_code`.
        member_id:
          type: string
          description: The id of this node
        name:
          type: string
          description: The name of this node
        cluster_id:
          type:
            - string
            - 'null'
          description: The id of the cluster, or `null` before the node has one
        role:
          type: string
          description: The role of this node, as in `GET /api/v1/cluster`
        excluded:
          type: string
          description: >-
            Why the node is excluded (has fenced itself), such as `rolled_back`. It is missing if the node is not
            excluded. For the causes, see src-docs/operations/node-is-out.md.
        detail_code:
          type: string
          description: >-
            `volume_full` while the node cannot write its log, and `receiving_snapshot` while it needs the state of
            another member. Otherwise it is missing.
        snapshot_received_bytes:
          type: string
          description: >-
            With `receiving_snapshot`, the most bytes that any attempt has received. The transfer makes progress as long
            as this field or the next one grows.
        snapshot_installed_bytes:
          type: string
          description: With `receiving_snapshot`, the most bytes that any attempt has installed
        membership:
          type: string
          description: This node's membership in the newest configuration that it knows
          enum:
            - voter
            - learner
            - removed
            - none
        ready:
          type: boolean
          description: Whether the node serves linearizable requests
        peer_address:
          type: string
          description: >-
            The address for other members. Each of the three addresses lacks the host if the node does not know it.
        http_address:
          type: string
          description: The address for REST clients, as `host:port`
        grpc_address:
          type: string
          description: The address for gRPC clients, as `host:port`
        commit_index:
          type: string
          description: The last log index that the node knows to be committed
        applied_index:
          type: string
          description: The last log index that the node has applied
        revision:
          type: string
          description: The revision of the store on this node
        config_epoch:
          type: string
          description: The number of the newest configuration
        config_committed:
          type: boolean
          description: Whether the newest configuration applies and is replicated, so that the next change can start
        feature_level:
          type: integer
          description: The feature level, which is the version of the log format that all members support
        members:
          type: array
          description: The members of the newest configuration
          items:
            $ref: '#/components/schemas/Member'
        removed:
          type: array
          description: The ids of removed members, which are never used again
          items:
            type: string
        version:
          type: string
          description: The PaxosKV version of this node
    Cluster:
      type: object
      properties:
        cluster_id:
          type: string
          description: The id of the cluster. It is empty before the cluster is formed.
        member_id:
          type: string
          description: The id of this node
        name:
          type: string
          description: The name of this node
        role:
          type: string
          description: The role of this node in elections. It is `unformed` while the node has no cluster.
          enum:
            - leader
            - follower
            - candidate
            - unformed
        leader:
          type: object
          description: The leader. It is missing if the node knows none.
          properties:
            member_id:
              type: string
              description: The id of the member
            name:
              type: string
              description: The name of the member
        ballot:
          type: object
          description: The ballot (the election attempt) that this node has promised to follow
          properties:
            round:
              type: string
              description: The number of the ballot
            member_id:
              type: string
              description: The id of the member that started the ballot
        commit_index:
          type: string
          description: The last log index that the node knows to be committed
        applied_index:
          type: string
          description: The last log index that the node has applied
        revision:
          type: string
          description: The revision of the store on this node
        config_epoch:
          type: string
          description: The number of the newest configuration, from 1, or 0 if there is none
        config_committed:
          type: boolean
          description: Whether the newest configuration applies and is replicated, so that the next change can start
        feature_level:
          type: integer
          description: The feature level, which is the version of the log format that all members support
        members:
          type: array
          description: The members of the newest configuration
          items:
            $ref: '#/components/schemas/Member'
        removed:
          type: array
          description: The ids of removed members, which are never used again
          items:
            type: string
        space:
          $ref: '#/components/schemas/Space'
        ready:
          type: boolean
          description: Whether the node serves linearizable requests
        open_access:
          type: boolean
          description: Whether the node is ready, and serves other machines without authentication
        version:
          type: string
          description: The PaxosKV version of this node
        state:
          type: string
          description: >-
            The state of this node. A member that is excluded (has fenced itself) can have the state `serving`, with the
            cause in `detail`.
          enum:
            - starting
            - unformed
            - serving
            - repairing
            - removed
            - stopping
            - failed
        detail:
          type: string
          description: What the node is waiting for, or why it stopped
    Space:
      type: object
      description: The disk space of this node. See src-docs/operations/full-disk.md.
      properties:
        state:
          type: string
          enum:
            - ok
            - no_space
            - stalled
          description: >-
            It is `no_space` if the node has no space for more data, and `stalled` if its volume is too full even for the
            log. A stalled node lags until there is space.
        free_bytes:
          type: string
          description: The free space on the volume
        used_bytes:
          type: string
          description: The size of the node's data
        quota_bytes:
          type: string
          description: The limit for `used_bytes`
        reserve_bytes:
          type: string
          description: The space that is reserved for deletes, compaction, checkpoints and restarts
        full_members:
          type: array
          items:
            type: string
          description: The ids of all members that have no space for more data
    Folder:
      type: object
      required:
        - count
      properties:
        prefix:
          type: string
          description: The prefix of the keys in the folder
        prefix_base64:
          type: string
        count:
          type: integer
          format: int64
          description: The number of keys in the folder and its subfolders
    SearchPage:
      type: object
      required:
        - revision
        - examined
        - items
      properties:
        revision:
          type: string
          description: The revision that the page shows
        examined:
          type: integer
          description: The number of keys that this request has examined
        items:
          type: array
          description: The matching keys, without their values
          items:
            $ref: '#/components/schemas/Match'
        cursor:
          type: string
          description: Send it to continue the search. It is missing when all keys have been examined.
    Match:
      type: object
      required:
        - size
        - create_revision
        - mod_revision
        - version
      properties:
        key:
          type: string
          description: The key
        key_base64:
          type: string
        size:
          type: integer
          description: The size of the value in bytes
        create_revision:
          type: string
          description: The revision that created the key
        mod_revision:
          type: string
          description: The revision of the key's last write
        version:
          type: string
          description: The number of writes since the key was created
        lease:
          type: string
          description: The id of the key's lease, if it has one
        excerpt:
          type: string
          description: The text around the match, if the match is in the value
    Me:
      type: object
      required:
        - auth_enabled
        - roles
        - administrator
        - cluster_administrator
        - permissions
      properties:
        auth_enabled:
          type: boolean
          description: Whether authentication is enabled
        user:
          type: string
          description: The name of the client's user, if it has logged in
        roles:
          type: array
          description: The roles of the user
          items:
            type: string
        administrator:
          type: boolean
          description: Whether the client has the rights of the role `root`
        cluster_administrator:
          type: boolean
          description: Whether the client may change members, users and quotas
        permissions:
          type: array
          description: What the client may read and write
          items:
            $ref: '#/components/schemas/OwnPermission'
    OwnPermission:
      type: object
      description: A permission for one `key`, or for the keys from `start` to `end`
      required:
        - access
      properties:
        access:
          type: string
          description: '`read`, `write` or `readwrite`'
        key:
          type: string
          description: The key
        key_base64:
          type: string
        start:
          type: string
          description: The first key of the range
        start_base64:
          type: string
        end:
          type: string
          description: The end of the range, exclusive. It is missing if the range has no end.
        end_base64:
          type: string
    LockList:
      type: object
      required:
        - revision
        - locks
        - more
      properties:
        revision:
          type: string
          description: The store's revision
        locks:
          type: array
          description: The locks, in the order of their names
          items:
            $ref: '#/components/schemas/ListedLock'
        more:
          type: boolean
          description: Whether there may be other locks
    ListedLock:
      type: object
      required:
        - contenders
      properties:
        name:
          type: string
          description: The name of the lock
        name_base64:
          type: string
        contenders:
          type: integer
          description: The number of contenders, which are the owner and the waiters
    LockQueue:
      type: object
      required:
        - revision
        - count
        - queue
      properties:
        revision:
          type: string
          description: The store's revision
        count:
          type: integer
          format: int64
          description: The number of all contenders
        queue:
          type: array
          items:
            $ref: '#/components/schemas/Contender'
          description: The first contenders, starting with the owner
    Contender:
      type: object
      description: The owner of a lock, or a lease that waits for it
      required:
        - revision
      properties:
        key:
          type: string
          description: The key that represents the contender in the queue
        key_base64:
          type: string
        revision:
          type: string
          description: The revision at which the contender joined the queue
        value:
          type: string
          description: The description that the contender has given. It is empty if it exceeds 1 KiB.
        value_base64:
          type: string
        lease:
          type: string
          description: The id of its lease
        ttl:
          type: string
          description: The TTL of the lease in seconds
        remaining:
          type: string
          description: The seconds until the lease expires unless it is renewed
    Sizes:
      type: object
      required:
        - revision
        - keys
        - bytes
        - estimated
        - complete
        - prefixes
        - quotas
      properties:
        revision:
          type: string
          description: The store's revision
        keys:
          type: string
          description: The number of keys
        bytes:
          type: string
          description: The exact size of the keys and their current values, without the history
        estimated:
          type: boolean
          description: Always `false`
        complete:
          type: boolean
          description: Always `true`
        prefixes:
          type: array
          items:
            $ref: '#/components/schemas/GroupSize'
          description: The largest groups, largest first
        quotas:
          type: array
          description: The quotas
          items:
            $ref: '#/components/schemas/Quota'
    GroupSize:
      type: object
      required:
        - keys
        - bytes
        - estimated
      properties:
        key:
          type: string
          description: The key, if the entry is for a single key
        key_base64:
          type: string
        prefix:
          type: string
          description: The prefix, if the entry is for the keys below it
        prefix_base64:
          type: string
        keys:
          type: string
          description: The number of keys
        bytes:
          type: string
          description: The exact size of the keys and their current values, without the history
        estimated:
          type: boolean
          description: Always `false`
    HeldLeases:
      type: object
      required:
        - revision
        - leases
        - more
      properties:
        revision:
          type: string
          description: The store's revision
        leases:
          type: array
          description: The leases, in the order of their ids
          items:
            $ref: '#/components/schemas/HeldLease'
        more:
          type: boolean
          description: Whether there may be other leases
    HeldLease:
      type: object
      required:
        - id
        - ttl
        - remaining
        - keys
      properties:
        id:
          type: string
          description: The id of the lease
        ttl:
          type: string
          description: The TTL of the lease in seconds
        remaining:
          type: string
          description: The seconds until the lease expires unless it is renewed
        keys:
          type: integer
          description: The number of attached keys
        key:
          type: string
          description: The first attached key
        key_base64:
          type: string
    Load:
      type: object
      required:
        - window_seconds
        - sampled
        - members
        - missing_members
        - total
        - prefixes
        - keys
        - clients
        - slow_requests
        - watchers
      properties:
        window_seconds:
          type: integer
          description: The period that the rates cover
        sampled:
          type: boolean
          description: Whether the rates are estimates from a sample
        members:
          type: array
          items:
            type: string
          description: The names of the members that have answered
        missing_members:
          type: array
          description: The names of the other members
          items:
            type: string
        total:
          $ref: '#/components/schemas/Rates'
        prefixes:
          type: array
          description: The rates by group
          items:
            $ref: '#/components/schemas/KeyLoad'
        keys:
          type: array
          description: The rates by key
          items:
            $ref: '#/components/schemas/KeyLoad'
        clients:
          type: array
          description: The rates by user, address and API
          items:
            $ref: '#/components/schemas/ClientLoad'
        slow_requests:
          type: array
          items:
            $ref: '#/components/schemas/SlowRequest'
          description: >-
            The last requests that took 100 ms or more, newest first. Each node keeps 64, and adds at most 8 per second.
        watchers:
          type: array
          description: The number of watchers by keys and client. Each node counts up to 20,000.
          items:
            $ref: '#/components/schemas/Watchers'
        flows:
          type: array
          items:
            $ref: '#/components/schemas/FlowLoad'
          description: >-
            The classes and clients whose requests were delayed or rejected, the most affected first. The parameter
            `prefix` does not apply to them. See src-docs/how-to/share-a-cluster.md.
    FlowLoad:
      type: object
      description: >-
        The delays and rejections of one class, user or connection, for one kind of work. The counts start at the first
        delay, and end a minute after the last one.
      required:
        - work
        - waiting
        - delayed
        - mean_wait_millis
        - rejected
      properties:
        class_name:
          type: string
          description: The class of the requests, if they have one
        user:
          type: string
          description: The user, if the requests have no class
        address:
          type: string
          description: The address of the connection, if the requests have neither a class nor a user
        work:
          type: string
          description: >-
            `writes`, `reads`, `lists`, `events`, or `reserved`, which is administration, compaction, and the release of
            leases and locks
        waiting:
          type: string
          description: The number of requests that are waiting now
        delayed:
          type: string
          description: The number of requests that had to wait
        mean_wait_millis:
          type: number
          description: The mean wait of the delayed requests
        rejected:
          type: string
          description: The number of requests that were rejected without an effect
    Rates:
      type: object
      description: The rates of all requests below the prefix
      required:
        - reads
        - writes
        - written_bytes
      properties:
        reads:
          type: number
          description: Reads per second
        writes:
          type: number
          description: Writes per second
        written_bytes:
          type: number
          description: Bytes written per second
        read_bytes:
          type: number
          description: >-
            Bytes read per second: the keys and values that are sent for gets, lists, read-only transactions, histories,
            searches, diffs and watches
    KeyLoad:
      type: object
      required:
        - reads
        - writes
        - written_bytes
      properties:
        key:
          type: string
          description: The key, if the entry is for a single key
        key_base64:
          type: string
        prefix:
          type: string
          description: The prefix, if the entry is for the keys below it
        prefix_base64:
          type: string
        reads:
          type: number
          description: Reads per second
        writes:
          type: number
          description: Writes per second
        written_bytes:
          type: number
          description: Bytes written per second
        read_bytes:
          type: number
          description: Bytes read per second
    ClientLoad:
      type: object
      required:
        - address
        - api
        - reads
        - writes
        - written_bytes
      properties:
        user:
          type: string
          description: The user, if the client has logged in
        address:
          type: string
          description: The address of the client
        api:
          type: string
          description: The API that the client uses, such as `rest` or `etcd`, or `watch` for events
        reads:
          type: number
          description: Reads per second
        writes:
          type: number
          description: Writes per second
        written_bytes:
          type: number
          description: Bytes written per second
        read_bytes:
          type: number
          description: Bytes read per second
    SlowRequest:
      type: object
      required:
        - time
        - member
        - api
        - operation
        - address
        - millis
        - outcome
        - stages
      properties:
        time:
          type: string
          description: The time of the request
        member:
          type: string
          description: The name of the member that served it
        api:
          type: string
          description: The API of the request
        operation:
          type: string
          description: The operation, such as `put`
        key:
          type: string
          description: The first key of the request
        key_base64:
          type: string
        prefix:
          type: string
          description: The prefix, if the request was for one
        prefix_base64:
          type: string
        user:
          type: string
          description: The user, if the client has logged in
        address:
          type: string
          description: The address of the client
        millis:
          type: number
          description: The duration of the request
        outcome:
          type: string
          description: How the request ended, such as `ok` or `rejected`
        stages:
          type: string
          description: Where the request spent its time, in words
    Watchers:
      type: object
      required:
        - address
        - count
      properties:
        key:
          type: string
          description: The watched key
        key_base64:
          type: string
        prefix:
          type: string
          description: The watched prefix
        prefix_base64:
          type: string
        user:
          type: string
          description: The user, if the client has logged in
        address:
          type: string
          description: The address of the client
        count:
          type: integer
          description: The number of watchers
    ClusterStatus:
      type: object
      required:
        - collected_by
        - health
        - ballot
        - voters
        - reachable_voters
        - quorum
        - revision
        - alarms
        - members
      properties:
        cluster_id:
          type: string
          description: The id of the cluster
        collected_by:
          type: string
          description: The id of this node, which has asked the other members
        health:
          type: string
          description: >-
            `ok`, `degraded` or `unavailable`. Any alarm makes it `degraded`. A `critical` alarm without a `member_id`
            makes it `unavailable`.
        leader:
          $ref: '#/components/schemas/NamedMember'
        ballot:
          $ref: '#/components/schemas/Promise'
        voters:
          type: integer
          description: The number of voters
        reachable_voters:
          type: integer
          description: The number of voters that this node reaches
        quorum:
          type: integer
          description: The number of voters that a quorum needs
        revision:
          type: string
          description: The highest revision of any member
        history:
          $ref: '#/components/schemas/OldestState'
        undo:
          $ref: '#/components/schemas/UndoReach'
        alarms:
          type: array
          items:
            $ref: '#/components/schemas/Alarm'
          description: What is wrong, the worst first
        members:
          type: array
          description: The members, each with its own report
          items:
            $ref: '#/components/schemas/ReportedMember'
        notices:
          type: array
          description: Risks that do not affect `health`
          items:
            $ref: '#/components/schemas/Alarm'
    NamedMember:
      type: object
      description: The id and the name of the leader
      required:
        - member_id
        - name
      properties:
        member_id:
          type: string
          description: The id of the member
        name:
          type: string
          description: The name of the member
    Promise:
      type: object
      description: A ballot, which is one attempt of a member to become the leader
      required:
        - round
        - member_id
      properties:
        round:
          type: string
          description: The number of the ballot
        member_id:
          type: string
          description: The id of the member that started the ballot
    UndoReach:
      type: object
      description: How far back undo reaches at this node
      required:
        - oldest_revision
        - limited_by
        - reason
        - bytes
      properties:
        oldest_revision:
          type: string
          description: The oldest revision that you can revert to
        oldest_time:
          type: string
          description: The earliest time that you can revert to, if it is known
        limited_by:
          type: string
          description: >-
            Why it reaches no further: `retention`, `space`, `damage`, `unrecorded`, `off` if the node keeps no undo
            history, or `none` if it reaches the empty store
        reason:
          type: string
          description: The same for people, with the remedy
        bytes:
          type: string
          description: The size of the undo history on the disk of this node
    OldestState:
      type: object
      description: How far back reads and watches reach
      required:
        - oldest_revision
      properties:
        oldest_revision:
          type: string
          description: The oldest revision that you can read or watch from
        oldest_time:
          type: string
          description: The time of that revision, if it is known
    Alarm:
      type: object
      description: |-
        An alarm or a notice. Alarms affect the `health` of the cluster, and notices do not.

        | alarm | meaning |
        |---|---|
        | `unformed` | This node has no cluster. |
        | `no_quorum` | This node cannot reach a quorum. See src-docs/operations/quorum-loss.md. |
        | `no_leader` | A quorum is reachable, but it has no leader. |
        | `removed` | This node was removed from the cluster, so ask a member instead. |
        | `excluded` | This node has fenced itself for another reason. `problem` has the reason and the remedy. The other members may still serve. |
        | `fenced` | An administrator has fenced the cluster. See src-docs/reference/grpc.md. |
        | `unreachable` | A member does not answer. |
        | `impaired` | A member has bad links, has a hung disk, or applies no writes. `problem` has the cause. |
        | `not_serving` | A member is not ready. |
        | `other_cluster` | A node of another cluster answers at the address of a member. |
        | `diverged` | The data of a member differs from that of this node. |
        | `no_space` | A member or the quorum has no space. See src-docs/operations/full-disk.md. |
        | `low_space` | A member uses more than 90% of its space limit. |
        | `lagging` | A member lags by more than 10,000 log entries. |
        | `certificate_expires` | The certificate of a member, or a CA in its chain, has expired. |
        | `crl_expires` | The certificate revocation list of a member has expired. |
        | `archive_failing` | The archiver reports an error. See src-docs/operations/archive.md. |
        | `archive_stale` | The archiver has stopped reporting. |
        | `follow_stale` | The process that copies an etcd has stopped reporting. See src-docs/how-to/follow-etcd.md. |
        | `follow_failed` | The copy of an etcd is unusable. |
        | `follow_sealed` | A cut-over from etcd has begun, but is not finished. |
        | `follow_disarmed` | The fence that stops writes to etcd was removed during a cut-over. |
        | `follow_incomplete` | The leases that were copied from etcd do not expire, because etcd may still be running. |

        `other_cluster` and `diverged` are `critical`. If you see one of them, **keep all data directories**, because each
        side may have the only copy of some writes.

        | notice | meaning |
        |---|---|
        | `limit_reached` | In the last minute, a member has rejected requests because it reached a limit. See src-docs/reference/limits.md. |
        | `memory_wait` | In the last minute, a request or a response has waited a second for memory. Administrators also see the address of the client that held the most memory. |
        | `class_throttled` | Requests of a class with a rate limit are waiting, were rejected, or have waited a second in total. Only administrators see it, and the users that the class names directly or by a role. |
        | `open_access` | A member serves other machines without authentication. |
        | `certificate_expires` | A certificate expires within 7 days. |
        | `crl_expires` | A certificate revocation list expires within a day. |
        | `host_holds_quorum`, `zone_holds_quorum` | The loss of one host or zone would leave no quorum. See src-docs/operations/zones.md. |
        | `clock_skew` | The clock of a member differs from that of most others by more than a second. |
        | `host_lacks_…` | Members run without an optional feature of Linux, which the end of the code names. See src-docs/operations/hosts.md. |
        | `recovery_discarded_writes` | A recovery, or a restore with `--replaces`, has discarded writes. The notice says where they are kept. See src-docs/operations/quorum-loss.md. |
        | `recovery_kept_data` | A member keeps its data from before a recovery. That data may have writes that the cluster lacks. |
        | `root_password_differs` | The password file of a member differs from the password of `root` that the cluster accepts. |
        | `following` | The cluster follows an etcd, and accepts no writes. |
        | `follow_obstacle` | Something prevents the cut-over from etcd. Only administrators see it. |
      required:
        - code
        - severity
        - problem
        - action
      properties:
        code:
          type: string
          description: The name of the alarm or notice, for programs
        severity:
          type: string
          description: '`critical` or `warning`'
        member_id:
          type: string
          description: The id of the member, if the alarm concerns only one
        problem:
          type: string
          description: What is wrong, in words
        action:
          type: string
          description: What to do, in words
    ReportedMember:
      type: object
      required:
        - member_id
        - name
        - role
        - peer_address
        - http_address
        - grpc_address
        - reachable
      properties:
        member_id:
          type: string
          description: The id of the member
        name:
          type: string
          description: The name of the member
        role:
          type: string
          description: '`voter` or `learner`'
        peer_address:
          type: string
          description: The address for other members, as `host:port`
        http_address:
          type: string
          description: The address for REST clients, as `host:port`
        grpc_address:
          type: string
          description: The address for gRPC clients, as `host:port`
        reachable:
          type: boolean
          description: >-
            Whether this node reaches the member. `placement` is the last known one, so an unreachable member can have it
            too.
        error:
          type: string
          description: Why `status` is missing
        status:
          $ref: '#/components/schemas/MemberStatus'
        placement:
          $ref: '#/components/schemas/Placement'
    MemberStatus:
      type: object
      description: A member's own report
      required:
        - role
        - state
        - detail
        - ready
        - version
        - uptime_millis
        - ballot
        - commit_index
        - applied_index
        - revision
        - lag
        - space
        - round_trips
        - watchers
        - counters
      properties:
        role:
          type: string
          description: Its role in elections, as in `GET /api/v1/cluster`
        state:
          type: string
          description: Its state, as in `GET /api/v1/cluster`
        detail:
          type: string
          description: What it is waiting for, or why it stopped
        ready:
          type: boolean
          description: Whether the node serves linearizable requests
        version:
          type: string
          description: Its PaxosKV version
        uptime_millis:
          type: string
          description: The time since it started
        leader_id:
          type: string
          description: The id of the member that it considers the leader
        ballot:
          $ref: '#/components/schemas/Promise'
        commit_index:
          type: string
          description: The last log index that the node knows to be committed
        applied_index:
          type: string
          description: The last log index that the node has applied
        revision:
          type: string
          description: The revision of its store
        lag:
          type: string
          description: The number of committed log entries that it has not applied
        space:
          $ref: '#/components/schemas/MemberSpace'
        round_trips:
          type: array
          description: Its round-trip times to the other members
          items:
            $ref: '#/components/schemas/RoundTrip'
        watchers:
          type: integer
          description: The number of its watchers
        archiver:
          $ref: '#/components/schemas/Archiver'
        counters:
          $ref: '#/components/schemas/Counters'
        election:
          $ref: '#/components/schemas/LastElection'
        security:
          $ref: '#/components/schemas/MemberSecurity'
        placement:
          $ref: '#/components/schemas/Placement'
    MemberSpace:
      type: object
      description: The disk space of a member
      required:
        - state
        - free_bytes
        - used_bytes
        - quota_bytes
        - reserve_bytes
      properties:
        state:
          type: string
          description: >-
            `ok`, `no_space` if the node has no space for more data, or `stalled` if its volume is too full even for the
            log. A stalled node lags until there is space.
        free_bytes:
          type: string
          description: The free space on the volume
        used_bytes:
          type: string
          description: The size of the node's data
        quota_bytes:
          type: string
          description: The limit for `used_bytes`
        reserve_bytes:
          type: string
          description: The space that is reserved for deletes, compaction, checkpoints and restarts
        shares:
          $ref: '#/components/schemas/SpaceShares'
    SpaceShares:
      type: object
      description: What fills the used space
      required:
        - data_bytes
        - history_bytes
        - log_bytes
        - dead_bytes
        - lacks_memory
      properties:
        data_bytes:
          type: string
          description: The space for the current keys and values, with their approximate overhead
        history_bytes:
          type: string
          description: The approximate space for the old versions that are not compacted
        log_bytes:
          type: string
          description: The space for the log
        dead_bytes:
          type: string
          description: 'The rest of the used space: compacted versions and replaced pages that the member has not freed yet'
        lacks_memory:
          type: boolean
          description: Whether it is the heap that is full
    LastElection:
      type: object
      description: The last election that the member has seen
      required:
        - round
        - reason
        - millis_ago
      properties:
        round:
          type: string
          description: The number of the ballot
        reason:
          type: string
          description: Why the election took place
        millis_ago:
          type: string
          description: The time since the election
    MemberSecurity:
      type: object
      description: Whether the member is protected, and when its TLS files expire
      required:
        - open_access
      properties:
        open_access:
          type: boolean
          description: Whether the member serves other machines without authentication
        certificate_millis_left:
          type: integer
          format: int64
          description: The time until its certificate expires, if it has one
        crl_millis_left:
          type: integer
          format: int64
          description: The time until its certificate revocation list expires, if it has one
        certificates:
          type: array
          description: The certificates that it has loaded, up to the 16 newest for each use. Older releases omit the field.
          items:
            $ref: '#/components/schemas/LoadedCertificate'
    LoadedCertificate:
      type: object
      description: A certificate that a member presents or trusts
      required:
        - use
        - subject
        - issuer
        - fingerprint
        - expires
      properties:
        use:
          type: string
          description: The use is `node` for its own certificate, and `ca` for a CA of members. If the member has other files for them, it is `peer` for the certificate that it presents to members, and `client_ca` for a CA of clients.
        subject:
          type: string
          description: Its distinguished name
        issuer:
          type: string
          description: The distinguished name of its CA
        fingerprint:
          type: string
          description: Its SHA-256 in hex
        expires:
          type: string
          format: date-time
          description: The end of its validity
    Timeline:
      type: object
      required:
        - figures
        - events
      properties:
        figures:
          type: array
          description: The samples of the last hour, or of the last `seconds`
          items:
            $ref: '#/components/schemas/Figures'
        events:
          type: array
          description: The last 200 deletions and the last 200 other events, newest first
          items:
            $ref: '#/components/schemas/ClusterEvent'
    Figures:
      type: object
      description: One sample of the load of all members
      required:
        - time
        - reads
        - writes
        - failures
      properties:
        time:
          type: string
          description: The time of the sample
        reads:
          type: number
          description: Reads per second
        writes:
          type: number
          description: Writes per second
        failures:
          type: number
          description: Failed requests per second
        median_millis:
          type: number
          description: The median duration of the requests
        p99_millis:
          type: number
          description: The 99th percentile of their durations
        sync_millis:
          type: number
          description: The mean duration of a disk sync (fsync)
        slowest_sync_millis:
          type: number
          description: That mean on the slowest member
    ClusterEvent:
      type: object
      required:
        - time
        - kind
        - severity
        - text
      properties:
        time:
          type: string
          description: The time of the event
        kind:
          type: string
          description: '`election`, `member`, `alarm`, `resolved` or `deletion`'
        severity:
          type: string
          description: How serious the event is
        text:
          type: string
          description: What happened, in words
        deletion:
          $ref: '#/components/schemas/LargeDeletion'
    LargeDeletion:
      type: object
      description: |-
        A deletion of many keys.

        The timeline records a deletion in three cases:

        - One request deletes 10 keys or more.
        - Smaller requests of one user delete at least 10 keys, and at least a tenth of their folder. Requests below the
          same top-level folder count together until there is a pause of about 30 seconds. They do not count if new keys
          replace at least half of the deleted ones, as in a queue.
        - At least a tenth of all keys, and at least 100, are deleted within 10 seconds. The `prefix` is then empty.

        Keys that are deleted because their lease ends do not count.
      required:
        - first_revision
        - revision
        - keys
      properties:
        first_revision:
          type: string
          description: The first revision of the deletion
        revision:
          type: string
          description: The last revision of the deletion
        keys:
          type: string
          description: The number of deleted keys
        prefix:
          type: string
          description: The prefix of the keys, if the client may read all keys below it
        prefix_base64:
          type: string
        user:
          type: string
          description: The user who deleted the keys, if the client is an administrator
    RoundTrip:
      type: object
      required:
        - member_id
        - millis
      properties:
        member_id:
          type: string
          description: The id of the other member
        millis:
          type: number
          description: The round-trip time
    Archiver:
      type: object
      description: The state of the archiver, if one reads this member's log
      required:
        - archived_index
        - seen_millis_ago
      properties:
        archived_index:
          type: string
          description: The log index up to which the log is archived
        seen_millis_ago:
          type: string
          description: The time since the member last heard from the archiver
        error:
          type: string
          description: The error that the archiver reports
    Counters:
      type: object
      description: Totals since the member started
      required:
        - reads
        - writes
        - failures
        - request_micros
        - syncs
        - sync_micros
        - latency
      properties:
        reads:
          type: string
          description: The number of reads by its clients
        writes:
          type: string
          description: The number of writes by its clients
        failures:
          type: string
          description: The number of failed requests
        request_micros:
          type: string
          description: The total duration of these requests
        syncs:
          type: string
          description: The number of syncs of its journal (the write-ahead log)
        sync_micros:
          type: string
          description: The total duration of these syncs
        latency:
          type: array
          description: A histogram of the durations of the requests
          items:
            $ref: '#/components/schemas/LatencyBucket'
    LatencyBucket:
      type: object
      required:
        - count
      properties:
        le_millis:
          type: number
          description: The upper bound of the bucket. The last bucket has none.
        count:
          type: string
          description: The number of requests in this bucket. It does not include those of earlier buckets.
    Problem:
      type: object
      description: |-
        An error, in the format of RFC 9457. Each `code` has one status.

        The column "retry" says what happens if you send the same request again:

        - **yes**: Nothing was done, so a retry is safe, and it can succeed later or on another node. Wait for the time in
          the header `Retry-After` if the response has it.
        - **no**: Nothing was done, so a retry does no harm. But it fails again until you change the request or remove the
          cause.
        - **unsafe**: The outcome is unknown: the request may have taken effect, or may still do so. Retry a write only if
          it is safe to repeat. See src-docs/how-to/exactly-once.md.

        For remedies, see src-docs/operations/troubleshooting.md. For the values of the limits, see
        src-docs/reference/limits.md.

        | status | code | retry | meaning |
        |---|---|---|---|
        | 400 | `bad_request` | no | The request has an empty key, bad percent-encoding, or an invalid parameter, header or body. |
        | 400 | `duplicate_key` | no | The transaction writes a key twice. |
        | 400 | `invalid_quota` | no | The quota has neither a positive `max_keys` nor a positive `max_bytes`. |
        | 400 | `invalid_class`, `role_name_empty`, `permission_not_given`, `invalid_auth_management` | no | The change of a class, user or role is invalid. `detail` says why. |
        | 400 | `too_many_operations` | no | The transaction has more operations than the limit allows. |
        | 400 | `too_many_keys` | no | The request would examine too many keys or bytes, so it needs narrower ranges. |
        | 400 | `reply_too_large` | no | The response would exceed its size limit, so request fewer keys. |
        | 400 | `lease_ttl_too_large` | no | The TTL exceeds 9,000,000,000 seconds. |
        | 400 | `future_revision` | no | The store has not reached this revision. |
        | 400 | `future_time` | no | The time is ahead of the node's clock. |
        | 401 | `login_required` | no | The request has no login. |
        | 401 | `login_failed` | no | The user name or the password is wrong. |
        | 401 | `invalid_token` | no | The token is invalid or has expired. |
        | 403 | `permission_denied` | no | No role of the user permits the request, or the change would lock clients out. |
        | 403 | `client_certificate_rejected` | no | The node requires a client certificate, which is missing or revoked. |
        | 403 | `cross_site_request` | no | A browser sent the request for a page of another site. |
        | 404 | `key_not_found`, `path_not_found`, `member_not_found`, `lease_not_found`, `quota_not_found`, `class_not_found`, `user_not_found`, `role_not_found` | no | The key, path, member, lease, quota, class, user or role does not exist. |
        | 404 | `not_locked` | no | The lock is not held. |
        | 404 | `role_not_granted` | no | The user does not have this role. |
        | 404 | `permission_not_granted` | no | The role has no permission for exactly this range. |
        | 405 | `method_not_allowed` | no | The path does not support the method. The header `Allow` lists those that it supports. |
        | 406 | `not_acceptable` | no | The header `Accept` does not allow JSON. |
        | 408 | `body_too_slow` | yes | The body did not arrive in time. |
        | 409 | `locked` | yes | Another lease owns the lock, or another key blocks it. |
        | 409 | `lease_exists`, `user_exists`, `role_exists` | no | The id or name is taken. |
        | 409 | `too_many_quotas`, `too_many_classes`, `too_many_users`, `too_many_roles`, `too_many_permissions`, `too_many_members` | no | The cluster has the maximum number of these already. |
        | 409 | `too_many_erasures` | no | Too many keys were erased one by one within `undo.retention`. Erase a prefix that they share. |
        | 409 | `metadata_too_large` | no | Users, roles, quotas and classes have filled their memory. Remove some, or raise the heap of all members. |
        | 409 | `auth_not_enabled` | no | Authentication is disabled, so no login is needed. |
        | 409 | `root_user_not_found`, `root_role_not_granted` | no | Authentication cannot be enabled until the user `root` exists and has the role `root`. |
        | 409 | `change_in_progress` | yes | The previous change of the members or of the leader is not complete, or the other members are still copying the undo history of a member that is being removed. |
        | 409 | `not_caught_up` | yes | The member is lagging or not connected. A retry succeeds once its `lag` is small. |
        | 409 | `epoch_mismatch` | no | The current configuration is not the one in `expected_epoch`. |
        | 409 | `quorum_at_risk` | no | The change could leave the cluster without a quorum. |
        | 409 | `last_voter` | no | The member is the only voter. |
        | 409 | `already_member` | no | A member has this id, name or peer address already. |
        | 409 | `removed_member` | no | A removed member cannot return. Its node can join again only with an empty data directory. |
        | 409 | `not_a_learner`, `not_a_voter` | no | The role of the member does not allow this change. |
        | 409 | `invalid_transfer_target` | no | The new leader is not a voter, or is not reachable. |
        | 409 | `is_leader` | no | The member is still the leader, so the leadership must be transferred first. |
        | 409 | `node_mismatch` | no | The node at this address is another member, or belongs to another cluster. |
        | 409 | `feature_level` | no | The cluster has not reached the feature level for this change. Retry. |
        | 409 | `bootstrap_rejected` | no | The node is not in managed mode, knows a cluster already, or has another member id. |
        | 409 | `time_unknown` | no | The node cannot map this time to a revision, because it lies between two writes of the same second, because a clock jumped around that time, or because no revision has a time yet. A revision works instead. |
        | 410 | `compacted` | no | The revision or time is compacted, or for an undo it is older than the undo history. A list or a watch must start again. |
        | 410 | `session_ended`, `result_released` | unsafe | The client session has ended, or has dropped the result of this write. This attempt did nothing, but the outcome of earlier attempts is unknown. |
        | 412 | `precondition_failed` | no | The condition in `If-Match`, `If-None-Match` or `if_none_created_after` does not hold. |
        | 413 | `too_large`, `key_too_large`, `value_too_large`, `request_too_large` | no | The body, a key, a value, or all keys and values together exceed a size limit. |
        | 414 | `uri_too_long` | no | A key in the URI has more than 4 KiB. |
        | 415 | `unsupported_media_type` | no | The request must have `Content-Type: application/json`, or has a `Content-Encoding` that the node does not decode. |
        | 421 | `unknown_host` | no | The node does not know the name in the header `Host`. The setting `allowed-hosts` adds names. |
        | 422 | `sequence_reused` | no | Another request of the client session has this sequence. |
        | 429 | `session_full` | no | The client session holds too many results. Finish its oldest write, and retry with a higher mark. |
        | 429 | `overloaded`, `too_many_requests` | yes | The node has reached one of its limits for load. |
        | 429 | `too_many_leases` | no | The cluster has the maximum number of leases. One lease can hold many keys. |
        | 500 | `internal` | unsafe | The request met a bug. A read has had no effect, but the outcome of a write is unknown. |
        | 503 | `node_unreachable` | yes | No node answers at the address of the new member. The node must be started first. |
        | 503 | `transfer_timed_out` | unsafe | The target did not become the leader in time, but may still do so. |
        | 503 | `wrong_cluster` | yes | The header `X-KV-Cluster-Id` names another cluster than that of this node. Only another node can serve the request. |
        | 503 | `no_leader` | yes | This node has no leader. |
        | 503 | `not_serving` | yes | This node cannot serve now, or the cluster follows an etcd or is fenced. |
        | 503 | `leases_unavailable`, `quotas_unavailable`, `auth_unavailable`, `classes_unavailable`, `large_requests_unavailable`, `sessions_unavailable` | no | The cluster has not reached the feature level for this write. Finish the upgrade of all members, and retry. |
        | 504 | `unknown_outcome` | unsafe | The write may have taken effect, or may still do so. |
        | 504 | `timed_out` | yes | A read took too long. |
        | 507 | `no_space` | no | The cluster has no space for more data. |
        | 507 | `quota_exceeded` | no | The write would exceed the quota of a prefix. |
      required:
        - type
        - title
        - status
        - code
        - detail
        - outcome
        - revision
      properties:
        type:
          type: string
          description: The code as a URI, `tag:paxoskv.dev,2026:CODE`
        title:
          type: string
          description: The code in words
        status:
          type: integer
          description: The HTTP status
        code:
          type: string
          description: The error code, for programs
        detail:
          type: string
          description: What failed and what to do, for people
        outcome:
          type: string
          enum:
            - none
            - unknown
          description: '`none` if nothing was done, or `unknown` if the request may have taken effect or may still do so'
        revision:
          type: string
          description: The revision of the store on this node
        leader:
          type: object
          description: The leader. It is missing if the node knows none, or if the status is 401.
          properties:
            member_id:
              type: string
              description: The id of the member
            name:
              type: string
              description: The name of the member
            http_address:
              type: string
              description: The address for REST clients, as `host:port`
