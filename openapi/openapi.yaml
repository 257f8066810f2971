openapi: 3.0.0
paths:
  /problems:
    get:
      description: Returns JSON, or HTML if the Accept header prefers it.
      operationId: listProblems
      parameters: []
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProblemCatalogueDto"
            text/html:
              schema:
                type: string
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
      summary: List problem types
      tags:
        - Operations
  /problems/{code}:
    get:
      description: Returns HTML, or JSON if the Accept header prefers it.
      operationId: getProblem
      parameters:
        - name: code
          required: true
          in: path
          schema:
            type: string
          description: The problem's `code`.
          example: version-conflict
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProblemTypeDto"
            text/html:
              schema:
                type: string
        "404":
          description: "`problem-not-found`: Problem type not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
      summary: Get a problem type
      tags:
        - Operations
  /health:
    get:
      description: Checks only that the process responds. A node without a database or a leader is still alive and does not need a restart.
      operationId: getHealth
      parameters: []
      responses:
        "200":
          description: The process is alive.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LiveDto"
      summary: Check liveness
      tags:
        - Operations
  /ready:
    get:
      description: A node is ready for traffic when its database is reachable, it is in contact with its cluster, and it has applied everything that was committed before it started.
      operationId: getReadiness
      parameters: []
      responses:
        "200":
          description: Ready.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReadinessDto"
        "503":
          description: Not ready; the checks say why.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReadinessDto"
      summary: Check readiness
      tags:
        - Operations
  /v1/read:
    get:
      description: Returns a consistent snapshot of all configs, as of a single log index. Send the API key in the X-API-Key header.
      operationId: readSnapshot
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/keys"
        - $ref: "#/components/parameters/If-None-Match"
        - $ref: "#/components/parameters/X-Config-Partial"
      responses:
        "200":
          description: OK
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReadSnapshotDto"
        "304":
          description: Not modified. The response has no body.
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "403":
          $ref: "#/components/responses/config-not-permitted"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/secrets-key-missing"
      security:
        - apiKey: []
      summary: Read all configs of a project
      tags:
        - Read
  /v1/read/{apiKeyOrKey}:
    get:
      description: With the X-API-Key header, the path segment is a config key and the response is that config. Without the header, the segment is the API key and the response is a snapshot of all configs. If the header is set and the segment also looks like an API key, the request is rejected. To read a config whose key looks like an API key, use `/v1/read/{apiKey}/{key}`.
      operationId: readConfigOrSnapshot
      parameters:
        - name: apiKeyOrKey
          required: true
          in: path
          schema:
            type: string
          description: A config key if the X-API-Key header is set, otherwise an API key.
          example: app
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/keys"
        - $ref: "#/components/parameters/raw"
        - $ref: "#/components/parameters/format"
        - $ref: "#/components/parameters/waitIndex"
        - $ref: "#/components/parameters/wait"
        - $ref: "#/components/parameters/If-None-Match"
        - $ref: "#/components/parameters/X-Config-Partial"
      responses:
        "200":
          description: OK
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReadResultDto"
              x-exact-schema:
                anyOf:
                  - $ref: "#/components/schemas/ReadConfigDto"
                  - description: With `raw=true`, only the content, which can be any JSON value.
                  - $ref: "#/components/schemas/ReadSnapshotDto"
            text/plain:
              schema:
                type: string
                description: With `format=text`, the text.
        "304":
          description: Not modified. The response has no body.
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "403":
          $ref: "#/components/responses/config-not-permitted"
        "404":
          $ref: "#/components/responses/config-not-found"
        "422":
          $ref: "#/components/responses/config-not-text"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/secrets-key-missing"
      security:
        - {}
        - apiKey: []
      summary: Read one config or all configs
      tags:
        - Read
  /v1/read/{apiKey}/{key}:
    get:
      description: Takes the API key in the path. Prefer the X-API-Key header, because proxies may log the path. Requests that also send the X-API-Key header are rejected.
      operationId: readConfig
      parameters:
        - $ref: "#/components/parameters/apiKey"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/keys"
        - $ref: "#/components/parameters/raw"
        - $ref: "#/components/parameters/format"
        - $ref: "#/components/parameters/waitIndex"
        - $ref: "#/components/parameters/wait"
        - $ref: "#/components/parameters/If-None-Match"
      responses:
        "200":
          description: OK
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReadConfigDto"
              x-exact-schema:
                anyOf:
                  - $ref: "#/components/schemas/ReadConfigDto"
                  - description: With `raw=true`, only the content, which can be any JSON value.
            text/plain:
              schema:
                type: string
                description: With `format=text`, the text.
        "304":
          description: Not modified. The response has no body.
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "403":
          $ref: "#/components/responses/config-not-permitted"
        "404":
          $ref: "#/components/responses/config-not-found"
        "422":
          $ref: "#/components/responses/config-not-text"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/secrets-key-missing"
      security: []
      summary: Read one config
      tags:
        - Read
  /spring/{names}/{profiles}:
    get:
      description: Spring Cloud Config's read protocol. Use HTTP Basic authentication with any user name, and the API key as the password.
      operationId: readSpringEnvironment
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/names"
        - $ref: "#/components/parameters/profiles"
        - $ref: "#/components/parameters/If-None-Match"
      responses:
        "200":
          description: OK
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SpringEnvironmentDto"
        "304":
          description: Not modified. The response has no body.
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "403":
          $ref: "#/components/responses/config-not-permitted"
        "404":
          description: "`route-not-found`: Route not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "422":
          description: "`config-not-renderable`: Config cannot be rendered."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/secrets-key-missing"
      security:
        - apiKeyAsPassword: []
      summary: Read the properties of a Spring application
      tags:
        - Read
  /spring/{names}/{profiles}/{label}:
    get:
      description: Spring Cloud Config's read protocol. Use HTTP Basic authentication with any user name, and the API key as the password.
      operationId: readSpringEnvironmentAtLabel
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/useDefaultLabel"
        - $ref: "#/components/parameters/resolvePlaceholders"
        - $ref: "#/components/parameters/names"
        - $ref: "#/components/parameters/profiles"
        - $ref: "#/components/parameters/label"
        - $ref: "#/components/parameters/If-None-Match"
      responses:
        "200":
          description: OK
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SpringEnvironmentDto"
            text/plain:
              schema:
                type: string
        "304":
          description: Not modified. The response has no body.
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "403":
          $ref: "#/components/responses/config-not-permitted"
        "404":
          $ref: "#/components/responses/route-not-found"
        "422":
          $ref: "#/components/responses/config-not-renderable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/secrets-key-missing"
      security:
        - apiKeyAsPassword: []
      summary: Read the properties of a Spring application, with a label
      tags:
        - Read
  /spring/{names}/{profiles}/{label}/{path}:
    get:
      description: Spring Cloud Config's read protocol. Use HTTP Basic authentication with any user name, and the API key as the password.
      operationId: readSpringResource
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/useDefaultLabel"
        - $ref: "#/components/parameters/resolvePlaceholders"
        - $ref: "#/components/parameters/names"
        - $ref: "#/components/parameters/profiles"
        - $ref: "#/components/parameters/label"
        - name: path
          required: true
          in: path
          description: The key of a text config. A `/` stands for `__` in the key.
          schema:
            example: logback.xml
            type: string
        - $ref: "#/components/parameters/If-None-Match"
      responses:
        "200":
          description: OK
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
          content:
            text/plain:
              schema:
                type: string
        "304":
          description: Not modified. The response has no body.
          headers:
            ETag:
              $ref: "#/components/headers/ETag-6c74e"
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-09958"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            Content-Encoding:
              $ref: "#/components/headers/Content-Encoding"
            Cache-Control:
              $ref: "#/components/headers/Cache-Control"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "403":
          $ref: "#/components/responses/config-not-permitted"
        "404":
          $ref: "#/components/responses/route-not-found"
        "422":
          $ref: "#/components/responses/config-not-renderable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/secrets-key-missing"
      security:
        - apiKeyAsPassword: []
      summary: Read a text config with a Spring application's placeholders resolved
      tags:
        - Read
  /v1/watch:
    get:
      description: |-
        Swagger UI cannot show a stream. Try it in a terminal:

            curl -N http://127.0.0.1:8080/v1/watch -H 'X-API-Key: API_KEY'

        Streams changes as server-sent events. Each event's `id` is its log index. A heartbeat with a comment and the current `id` is sent at least every 15 seconds.

        A `change` event contains `{key, version, content}`, or `{key, version, deleted: true}` for a deletion. A `changes` event contains an array of these, if one log entry changed several configs.

        A `resync` event is sent first if the changes after Last-Event-ID are no longer available. Its data, `{index, items: [{key, version, content}]}`, replaces everything that the client has.

        The stream ends if the API key is revoked, the node stops, or the client stops reading. Reconnect to any node with Last-Event-ID.

        A `candidates` event has no `id`, and lists the values that rollouts are trying. Only instances that take part, with `X-Config-Rollouts: 1`, receive it. With `X-Config-Health: 1`, they also receive `health` events, which ask for counts after a published change. An instance that restarts in turns sends `X-Config-Turns: 1`, and one whose fallback file has a problem sends its code in `X-Config-Fallback`.
      operationId: watchByHeader
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/keys-dc0a3"
        - $ref: "#/components/parameters/Last-Event-ID"
      responses:
        "200":
          description: An open-ended stream of events.
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-6b364"
            X-Config-Scope:
              $ref: "#/components/headers/X-Config-Scope"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            text/event-stream:
              schema:
                type: string
              example: |+
                id: 42
                event: change
                data: {"key":"app.settings","version":3,"content":{"port":8080}}

              x-events:
                change:
                  $ref: "#/components/schemas/ChangeEventDto"
                changes:
                  type: array
                  items:
                    $ref: "#/components/schemas/ChangeEventDto"
                resync:
                  $ref: "#/components/schemas/ReadSnapshotDto"
                candidates:
                  $ref: "#/components/schemas/CandidatesEventDto"
                health:
                  $ref: "#/components/schemas/HealthEventDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "403":
          $ref: "#/components/responses/config-not-permitted"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/secrets-key-missing"
      security:
        - apiKey: []
      summary: Watch configs (API key in the header)
      tags:
        - Read
  /v1/watch/{apiKey}:
    get:
      description: |-
        Swagger UI cannot show a stream. Try it in a terminal:

            curl -N http://127.0.0.1:8080/v1/watch/API_KEY

        Streams changes as server-sent events. Each event's `id` is its log index. A heartbeat with a comment and the current `id` is sent at least every 15 seconds.

        A `change` event contains `{key, version, content}`, or `{key, version, deleted: true}` for a deletion. A `changes` event contains an array of these, if one log entry changed several configs.

        A `resync` event is sent first if the changes after Last-Event-ID are no longer available. Its data, `{index, items: [{key, version, content}]}`, replaces everything that the client has.

        The stream ends if the API key is revoked, the node stops, or the client stops reading. Reconnect to any node with Last-Event-ID.

        A `candidates` event has no `id`, and lists the values that rollouts are trying. Only instances that take part, with `X-Config-Rollouts: 1`, receive it. With `X-Config-Health: 1`, they also receive `health` events, which ask for counts after a published change. An instance that restarts in turns sends `X-Config-Turns: 1`, and one whose fallback file has a problem sends its code in `X-Config-Fallback`.
      operationId: watchByPath
      parameters:
        - $ref: "#/components/parameters/apiKey"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/keys-dc0a3"
        - $ref: "#/components/parameters/Last-Event-ID"
      responses:
        "200":
          description: An open-ended stream of events.
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-6b364"
            X-Config-Scope:
              $ref: "#/components/headers/X-Config-Scope"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            text/event-stream:
              schema:
                type: string
              example: |+
                id: 42
                event: change
                data: {"key":"app.settings","version":3,"content":{"port":8080}}

              x-events:
                change:
                  $ref: "#/components/schemas/ChangeEventDto"
                changes:
                  type: array
                  items:
                    $ref: "#/components/schemas/ChangeEventDto"
                resync:
                  $ref: "#/components/schemas/ReadSnapshotDto"
                candidates:
                  $ref: "#/components/schemas/CandidatesEventDto"
                health:
                  $ref: "#/components/schemas/HealthEventDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "403":
          $ref: "#/components/responses/config-not-permitted"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/secrets-key-missing"
      security: []
      summary: Watch configs (API key in the path)
      tags:
        - Read
  /v1/projects/{projectId}/watch:
    get:
      description: |-
        For users and their tools. Services should watch with an API key instead. Available to all project members.

        Swagger UI cannot show a stream. Try it in a terminal:

            curl -N http://127.0.0.1:8080/v1/projects/PROJECT_ID/watch -H 'Authorization: Bearer ACCESS_TOKEN'

        Streams changes as server-sent events. Each event's `id` is its log index. A heartbeat with a comment and the current `id` is sent at least every 15 seconds.

        A `change` event contains `{key, version, content}`, or `{key, version, deleted: true}` for a deletion. A `changes` event contains an array of these, if one log entry changed several configs.

        A `resync` event is sent first if the changes after Last-Event-ID are no longer available. Its data, `{index, items: [{key, version, content}]}`, replaces everything that the client has.

        The stream ends if the API key is revoked, the node stops, or the client stops reading. Reconnect to any node with Last-Event-ID.

        The stream also ends when the access token expires or its session ends. Reconnect with a new one.
      operationId: watchProject
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/keys-dc0a3"
        - $ref: "#/components/parameters/Last-Event-ID"
      responses:
        "200":
          description: An open-ended stream of events.
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index-6b364"
            X-Config-Scope:
              $ref: "#/components/headers/X-Config-Scope"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            text/event-stream:
              schema:
                type: string
              example: |+
                id: 42
                event: change
                data: {"key":"app.settings","version":3,"content":{"port":8080}}

              x-events:
                change:
                  $ref: "#/components/schemas/ChangeEventDto"
                changes:
                  type: array
                  items:
                    $ref: "#/components/schemas/ChangeEventDto"
                resync:
                  $ref: "#/components/schemas/ReadSnapshotDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/secrets-key-missing"
      security:
        - bearer: []
      summary: Watch the configs of a project
      tags:
        - Projects
  /v1/projects/{projectId}/configs:
    get:
      description: Returns configs sorted by key. Content is included only with `include=content`. `q` searches keys and the canonical JSON of contents; a long search is not a snapshot and sees each config as it is when reached. Use `deleted=true` to list deleted configs instead. Requires the `viewer` role.
      operationId: listConfigs
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - name: at
          required: false
          in: query
          description: Returns the configs as they were at this time (RFC 3339), with current schema names. Cannot be combined with `q`.
          schema:
            format: date-time
            example: 2026-01-31T12:00:00Z
            type: string
        - name: prefix
          required: false
          in: query
          description: Only return keys that start with this prefix.
          schema:
            maxLength: 255
            example: database.
            type: string
        - name: q
          required: false
          in: query
          description: Only return configs whose key or canonical JSON content contains this text. Case-insensitive.
          schema:
            maxLength: 200
            example: db.internal
            type: string
        - name: include
          required: false
          in: query
          description: Includes the content of each config.
          schema:
            type: string
            enum:
              - content
        - name: deleted
          required: false
          in: query
          description: Lists only deleted configs, in their last state, most recently deleted first. To restore one, create it again with the content of its last revision. Defaults to `false`.
          schema:
            type: boolean
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfConfigItemDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "410":
          $ref: "#/components/responses/version-gone"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the configs of a project
      tags:
        - Configs
    post:
      description: The content is validated against the schema. A recreated key continues its version numbering. Requires the `admin` role, or `editor` with `editorsCreateConfigs` and a schema that no other project owns.
      operationId: createConfig
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateConfigDto"
            examples:
              Minimal:
                description: In `schemaId`, enter a schema's `id`.
                value:
                  key: database.primary
                  schemaId: SCHEMA_ID
                  content:
                    host: db.internal
                    port: 5432
              With the existing secret db-password:
                description: In `schemaId`, enter a schema's `id`.
                value:
                  key: database.orders
                  schemaId: SCHEMA_ID
                  content:
                    host: db.internal
                    port: 5432
                    password:
                      $secret: db-password
              With that secret in a template:
                description: In `schemaId`, enter a schema's `id`.
                value:
                  key: database.reports
                  schemaId: SCHEMA_ID
                  content:
                    host: db.internal
                    port: 5432
                    url:
                      $template: postgres://shop:{{secret db-password | url}}@db.internal/shop
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ConfigDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          description: "`project-not-found`: Project not found. `schema-not-found`: Schema not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-emergencies`: Too many unacknowledged emergency changes. `key-taken`: Config key already exists. `state-too-large`: Memory budget exceeded. `too-many-secrets`: Secret limit reached. `risky-change`: Risky change."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Create a config
      tags:
        - Configs
  /v1/projects/{projectId}/configs/{key}:
    get:
      description: Returns the current config or, with `at`, its state at a point in time. Requires the `viewer` role.
      operationId: getConfig
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - name: at
          required: false
          in: query
          description: Returns the config as it was at this time (RFC 3339).
          schema:
            format: date-time
            example: 2026-01-31T12:00:00Z
            type: string
        - $ref: "#/components/parameters/If-None-Match-a9455"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ConfigDto"
        "304":
          description: "Not modified: the ETag in If-None-Match is still current."
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-9135e"
        "410":
          $ref: "#/components/responses/version-gone"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a config
      tags:
        - Configs
    put:
      description: Creates a new version. `expectedVersion` or If-Match is required to prevent lost updates. Requires the `editor` role, or `admin` to change `schemaId`.
      operationId: updateConfig
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/expectedVersion"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateConfigDto"
            examples:
              Minimal:
                description: In `expectedVersion`, enter the current `version`.
                value:
                  content:
                    host: db.internal
                    port: 5433
                  expectedVersion: 1
              Switch to another schema:
                description: In `expectedVersion`, enter the current `version`. In `schemaId`, enter a schema's `id`.
                value:
                  content:
                    host: db.internal
                    port: 5433
                  expectedVersion: 1
                  schemaId: SCHEMA_ID
              Bypass approval in an emergency:
                description: In `expectedVersion`, enter the current `version`.
                value:
                  content:
                    host: db.internal
                    port: 5433
                  expectedVersion: 1
                  emergency: Checkout is down.
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ConfigDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found-a0fcf"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/stages-required"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "428":
          $ref: "#/components/responses/version-required"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Update a config
      tags:
        - Configs
    delete:
      description: The deletion is recorded as a new version. Its revisions stay readable, so you can recreate the config from any of them. `expectedVersion`, `note` and `emergency` can also be sent in a JSON body. Requires the `admin` role.
      operationId: deleteConfig
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/expectedVersion"
        - $ref: "#/components/parameters/note"
        - $ref: "#/components/parameters/emergency"
        - $ref: "#/components/parameters/confirm"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "With `dryRun`: a preview of the deletion."
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeletionPreviewDto"
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found-9135e"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-emergencies`: Too many unacknowledged emergency changes. `version-conflict`: Version conflict. `risky-change`: Risky change."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Delete a config
      tags:
        - Configs
  /v1/projects/{projectId}/configs/{key}/validate:
    post:
      description: Validates content against the config's current schema without storing it. Secret references are accepted wherever a string is allowed. Requires the `viewer` role.
      operationId: validateConfig
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ContentDto"
            examples:
              Minimal:
                value:
                  content:
                    host: db.internal
                    port: 5432
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/VerdictDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-9135e"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`config-linked`: Config is linked."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-25ec2"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Validate config content
      tags:
        - Configs
  /v1/configs:
    get:
      description: Searches the keys and contents of all projects and environments where you have a role. Results are sorted by project ID and key, and do not include content.
      operationId: findConfigs
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - name: q
          required: true
          in: query
          description: The text to find in the key or the canonical JSON of the content. Case-insensitive.
          schema:
            minLength: 1
            maxLength: 200
            example: db.internal
            type: string
        - name: in
          required: false
          in: query
          description: Restricts the search to keys. By default, contents are searched too.
          schema:
            type: string
            enum:
              - key
        - name: match
          required: false
          in: query
          description: Matches all words of `q` in any order, across the key, the content, and the project and environment names. Production environments are listed first, and `matches` contains the matching values.
          schema:
            type: string
            enum:
              - words
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfFoundConfigDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Search configs across projects
      tags:
        - Configs
  /v1/configs/last-changes:
    get:
      description: Returns the author, time and key of the latest change, including deletions.
      operationId: getLastChanges
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - name: projectIds
          required: true
          in: query
          description: A comma-separated list of up to 200 project and environment IDs.
          schema:
            example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
            type: string
        - name: environments
          required: false
          in: query
          description: If true, changes in a project's environments count as changes in that project. Defaults to `false`.
          schema:
            type: string
            enum:
              - "true"
              - "false"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LastChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get the latest config change in each project
      tags:
        - Configs
  /v1/projects/{projectId}/configs/{key}/revisions:
    get:
      description: Returns revisions newest first, even if the config was deleted. Requires the `viewer` role.
      operationId: listRevisions
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/content"
        - name: changes
          required: false
          in: query
          description: "If true, each item includes `changes`: the first few values that differ from the previous version. Defaults to `false`."
          schema:
            type: string
            enum:
              - "true"
              - "false"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfRevisionItemDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-9135e"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the revisions of a config
      tags:
        - Configs
  /v1/projects/{projectId}/configs/{key}/revisions/{version}:
    get:
      description: Works even if the config was deleted. Requires the `viewer` role.
      operationId: getRevision
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/version"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RevisionDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-7d801"
        "410":
          $ref: "#/components/responses/version-gone"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a revision of a config
      tags:
        - Configs
  /v1/projects/{projectId}/configs/{key}/diff:
    get:
      description: Returns the difference as a JSON Patch (RFC 6902) and as a list of changes. An object or array with too many changes (10,000, or more than MAX_RESPONSE_BYTES) is reported as a single replacement. Deletions have no content and cannot be compared. Requires the `viewer` role.
      operationId: diffRevisions
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - name: from
          required: true
          in: query
          description: The version to compare from, usually the older one.
          schema:
            minimum: 1
            example: 1
            type: integer
            format: int64
        - name: to
          required: true
          in: query
          description: The version to compare to.
          schema:
            minimum: 1
            example: 2
            type: integer
            format: int64
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DiffDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-7d801"
        "410":
          $ref: "#/components/responses/version-gone"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Compare two versions of a config
      tags:
        - Configs
  /v1/projects/{projectId}/configs/{key}/rollback:
    post:
      description: Creates a new version with the content of `targetVersion`. The content is validated against the config's current schema or, with `withSchema`, against the schema that the target version used. Requires `expectedVersion` or If-Match, and the `admin` role.
      operationId: rollbackConfig
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/expectedVersion"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RollbackDto"
            examples:
              Minimal:
                description: In `expectedVersion`, enter the current `version`.
                value:
                  targetVersion: 1
                  expectedVersion: 2
              With that version's schema:
                description: In `expectedVersion`, enter the current `version`.
                value:
                  targetVersion: 1
                  expectedVersion: 2
                  withSchema: true
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ConfigDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          description: "`project-not-found`: Project not found. `config-not-found`: Config not found. `revision-not-found`: Revision not found. `schema-not-found`: Schema not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/stages-required"
        "410":
          $ref: "#/components/responses/version-gone"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "428":
          $ref: "#/components/responses/version-required"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Roll back a config
      tags:
        - Configs
  /v1/schemas/{schemaId}:
    put:
      description: Creates a new version. All configs that use this schema, directly or through references, are validated first. If any would become invalid, nothing changes and `breaks` lists them. Requires `expectedVersion` or If-Match. Available to system administrators and admins of the owning project.
      operationId: updateSchema
      parameters:
        - $ref: "#/components/parameters/schemaId"
        - $ref: "#/components/parameters/expectedVersion"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateSchemaDto"
            examples:
              Minimal:
                description: In `expectedVersion`, enter the current `version`.
                value:
                  content:
                    type: object
                    properties:
                      host:
                        type: string
                      port:
                        type: integer
                        minimum: 1
                        maximum: 65535
                    required:
                      - host
                  expectedVersion: 1
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WrittenSchemaDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          description: "`schema-not-found`: Schema not found. `project-not-found`: Project not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`version-conflict`: Version conflict. `name-taken`: Name already in use. `schema-id-taken`: Schema $id already in use. `schema-in-use`: Schema in use. `schema-breaks-configs`: Schema change breaks existing configs. `state-too-large`: Memory budget exceeded."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          description: "`value-not-representable`: Value not representable. `idempotency-mismatch`: Idempotency-Key reused. `schema-invalid`: Invalid schema. `validation-cut-off`: Validation limit exceeded."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "428":
          $ref: "#/components/responses/version-required"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Update a schema
      tags:
        - Schemas
    delete:
      description: Fails while configs use the schema or other schemas reference it. A deleted schema can be restored within 24 hours. `expectedVersion` and `note` can also be sent in a JSON body. Available to system administrators and admins of the owning project.
      operationId: deleteSchema
      parameters:
        - $ref: "#/components/parameters/schemaId"
        - $ref: "#/components/parameters/expectedVersion"
        - $ref: "#/components/parameters/note"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "With `dryRun`: a preview of the deletion."
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeletionPreviewDto"
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/schema-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`version-conflict`: Version conflict. `schema-in-use`: Schema in use."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Delete a schema
      tags:
        - Schemas
    get:
      description: Available to all users.
      operationId: getSchema
      parameters:
        - $ref: "#/components/parameters/schemaId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
        - $ref: "#/components/parameters/If-None-Match-a9455"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SchemaDto"
        "304":
          description: "Not modified: the ETag in If-None-Match is still current."
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/schema-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a schema
      tags:
        - Schemas
  /v1/schemas/{schemaId}/restore:
    post:
      description: Restores a schema and all of its versions within 24 hours of deletion. The schemas that it references must exist. Use `GET /v1/schemas?deleted=true` to list restorable schemas. Available to system administrators and admins of the owning project.
      operationId: restoreSchema
      parameters:
        - $ref: "#/components/parameters/schemaId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoreSchemaDto"
            examples:
              Minimal:
                value: {}
              With another name:
                value:
                  name: database-restored
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SchemaDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/schema-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`name-taken`: Name already in use. `schema-id-taken`: Schema $id already in use."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-333d9"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Restore a deleted schema
      tags:
        - Schemas
  /v1/schemas/{schemaId}/impact:
    post:
      description: Performs a dry run of an update and lists the configs that would become invalid. Available to system administrators and admins of the owning project.
      operationId: assessSchemaImpact
      parameters:
        - $ref: "#/components/parameters/schemaId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SchemaContentDto"
            examples:
              Minimal:
                value:
                  content:
                    type: object
                    properties:
                      host:
                        type: string
                      port:
                        type: integer
                        minimum: 1
                        maximum: 65535
                    required:
                      - host
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImpactDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/schema-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`schema-id-taken`: Schema $id already in use. `schema-in-use`: Schema in use."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          description: "`value-not-representable`: Value not representable. `schema-invalid`: Invalid schema. `validation-cut-off`: Validation limit exceeded."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Preview the impact of a schema change
      tags:
        - Schemas
  /v1/cluster:
    get:
      description: Returns the responding node's view of the cluster. Replication progress is fetched from the leader, unless the read is local.
      operationId: getCluster
      parameters:
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get the cluster and its members
      tags:
        - Cluster
  /v1/cluster/members:
    post:
      description: The node must be running with CLUSTER_JOIN and an empty data directory. It joins as a learner and becomes a voter once it has caught up, unless it was started with CLUSTER_ROLE=learner. No voter is added while another is unreachable. Requires a system administrator. Returns the cluster once the change has taken effect.
      operationId: addMember
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddMemberDto"
            examples:
              Minimal:
                description: In `id`, enter the node's ID. In `raftAddress`, enter its RAFT_ADVERTISE. In `apiAddress`, enter its API_ADVERTISE.
                value:
                  id: NODE_ID
                  raftAddress: node.example.com:7400
                  apiAddress: https://node.example.com:8443
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`node-not-joinable`: Node cannot join. `node-id-used`: Node ID already used. `quorum-at-risk`: Quorum at risk. `membership-change-pending`: Membership change in progress. `replicas-come-and-go`: Membership is automatic with a shared database."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Add a node
      tags:
        - Cluster
  /v1/cluster/members/{nodeId}:
    delete:
      description: A running node first fails `/ready` for `REMOVAL_DRAIN_TIME`, which this request waits for. It then stops serving, and its ID can never be reused. Requires a system administrator. Returns the cluster once the change has taken effect.
      operationId: removeMember
      parameters:
        - $ref: "#/components/parameters/nodeId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/member-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/last-voter"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Remove a node
      tags:
        - Cluster
  /v1/cluster/members/{nodeId}/promote:
    post:
      description: The learner becomes a voter as soon as it has caught up. No voter is added while another is unreachable. Requires a system administrator. Returns the cluster once the change has taken effect.
      operationId: promoteMember
      parameters:
        - $ref: "#/components/parameters/nodeId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/member-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`quorum-at-risk`: Quorum at risk. `membership-change-pending`: Membership change in progress. `replicas-come-and-go`: Membership is automatic with a shared database."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Promote a learner to voter
      tags:
        - Cluster
  /v1/cluster/members/{nodeId}/demote:
    post:
      description: The node keeps replicating the log but no longer votes. Requires a system administrator. Returns the cluster once the change has taken effect.
      operationId: demoteMember
      parameters:
        - $ref: "#/components/parameters/nodeId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/member-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/last-voter"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Demote a voter to learner
      tags:
        - Cluster
  /v1/cluster/leader/transfer:
    post:
      description: Transfers leadership to the specified voter, or to the most up-to-date one. Requires a system administrator. Returns the cluster once the change has taken effect.
      operationId: transferLeadership
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TransferLeadershipDto"
            examples:
              Minimal:
                value: {}
              To a specific node:
                description: In `to`, enter the node's ID.
                value:
                  to: NODE_ID
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/member-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`last-voter`: Last voter."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Transfer leadership
      tags:
        - Cluster
  /v1/projects/{projectId}/webhooks:
    get:
      description: With `deleted=true`, lists restorable deleted webhooks instead. Project administrators only.
      operationId: listWebhooks
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - name: deleted
          required: false
          in: query
          description: If true, lists only deleted webhooks that can still be restored. Defaults to `false`.
          schema:
            type: boolean
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfWebhookDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the webhooks of a project
      tags:
        - Webhooks
    post:
      description: Subscribes a URL to the project's events from now on, in the Standard Webhooks format. The signing secret is returned only once. Project administrators only.
      operationId: createWebhook
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateWebhookDto"
            examples:
              Minimal:
                description: In `url`, enter your receiver's URL.
                value:
                  url: https://hooks.example.com/config
              Slack, for all environments:
                description: In `url`, enter your receiver's URL.
                value:
                  url: https://hooks.example.com/config
                  format: slack
                  includeEnvironments: true
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CreatedWebhookDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/too-many-webhooks"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-2bd4c"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Create a webhook
      tags:
        - Webhooks
  /v1/projects/{projectId}/webhooks/{webhookId}:
    get:
      description: Project administrators only.
      operationId: getWebhook
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/webhookId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
        - $ref: "#/components/parameters/If-None-Match-a9455"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookDto"
        "304":
          description: "Not modified: the ETag in If-None-Match is still current."
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-a6429"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a webhook
      tags:
        - Webhooks
    patch:
      description: Omitted fields are left unchanged. Set `enabled` to disable or enable the webhook. Project administrators only.
      operationId: updateWebhook
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/webhookId"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateWebhookDto"
            examples:
              Enable:
                value:
                  enabled: true
              Disable:
                value:
                  enabled: false
              Choose events:
                value:
                  events:
                    - config.changed
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-a6429"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/version-conflict-28677"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-2bd4c"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Update a webhook
      tags:
        - Webhooks
    delete:
      description: Queued deliveries are not sent. The webhook can be restored within 24 hours. Project administrators only.
      operationId: deleteWebhook
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/webhookId"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "With `dryRun`: a preview of the deletion."
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeletionPreviewDto"
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-a6429"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/version-conflict-28677"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Delete a webhook
      tags:
        - Webhooks
  /v1/projects/{projectId}/webhooks/{webhookId}/restore:
    post:
      description: Restores a webhook within 24 hours of deletion, with its secret and settings. It receives only events that occur after the restore. To find restorable webhooks, use `GET .../webhooks?deleted=true`. Project administrators only.
      operationId: restoreWebhook
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/webhookId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-a6429"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/too-many-webhooks"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Restore a deleted webhook
      tags:
        - Webhooks
  /v1/projects/{projectId}/webhooks/{webhookId}/rotate-secret:
    post:
      description: Messages are signed with both the old and the new secret for 24 hours. For a webhook restored from a backup, this also resumes deliveries, starting with the next event. Project administrators only.
      operationId: rotateWebhookSecret
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/webhookId"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RotatedWebhookSecretDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-a6429"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/version-conflict-28677"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Rotate a webhook's secret
      tags:
        - Webhooks
  /v1/projects/{projectId}/webhooks/{webhookId}/test:
    post:
      description: The event is sent within a second, and its delivery shows the result within ten seconds. Project administrators only.
      operationId: testWebhook
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/webhookId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookDeliveryDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-a6429"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/webhook-disabled"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Send a test event
      tags:
        - Webhooks
  /v1/projects/{projectId}/webhooks/{webhookId}/deliveries:
    get:
      description: Returns queued deliveries and the last 100 successful ones, newest first. The list may lag by up to ten seconds. Project administrators only.
      operationId: listWebhookDeliveries
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/webhookId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfWebhookDeliveryDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-a6429"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List webhook deliveries
      tags:
        - Webhooks
  /v1/projects/{projectId}/webhooks/{webhookId}/deliveries/{deliveryId}:
    get:
      description: Returns the request body and the result of the last attempt. Project administrators only.
      operationId: getWebhookDelivery
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/webhookId"
        - $ref: "#/components/parameters/deliveryId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookMessageDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-6778b"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a webhook delivery
      tags:
        - Webhooks
  /v1/projects/{projectId}/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver:
    post:
      description: Sends a successful or queued delivery again immediately, with the same ID. Project administrators only.
      operationId: redeliverWebhook
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/webhookId"
        - $ref: "#/components/parameters/deliveryId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookDeliveryDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-6778b"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/webhook-disabled"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Redeliver an event
      tags:
        - Webhooks
  /v1/projects/{projectId}/retention:
    get:
      description: Both fields are null if retention is off, which is the default. Requires a system administrator.
      operationId: getRetention
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RetentionDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get the retention policy of a project
      tags:
        - Retention
    put:
      description: Older contents are permanently pruned in the background, unless something depends on them. Authors, times and notes stay. Set both fields to null to turn retention off. Each environment has its own policy. Requires a system administrator.
      operationId: setRetention
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RetentionDto"
            examples:
              Turn on:
                value:
                  versions: 100
                  days: 30
              Turn off:
                value:
                  versions: null
                  days: null
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RetentionDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Set the retention policy of a project
      tags:
        - Retention
  /v1/projects/{projectId}/configs/{key}/erasures:
    post:
      description: Permanently erases all of the versions or none, along with their copies in closed change requests. Authors, times and notes stay. Works even if the config was deleted. Requires a system administrator.
      operationId: eraseVersions
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EraseDto"
            examples:
              Dry run:
                value:
                  versions:
                    - 1
                  dryRun: true
              Erase permanently:
                value:
                  versions:
                    - 1
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ErasureDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-7d801"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`version-in-use`: Version is in use. `too-many-copies`: Too many copies of shared configs."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Erase the content of versions of a config
      tags:
        - Retention
  /v1/deleted-projects:
    get:
      description: Lists the projects and environments that can no longer be restored, until their history is erased. A project stands for its environments too. Requires a system administrator.
      operationId: listDeletedProjects
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfDeletedProjectDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the deleted projects whose history can be erased
      tags:
        - Retention
  /v1/deleted-projects/{projectId}/erasures:
    post:
      description: Permanently erases the contents of all versions, the values in change requests and the comments of a project that was deleted over a day ago, and of its environments. Authors, times and notes stay. Repeat the request until `isComplete` is true. Requires a system administrator.
      operationId: eraseProjectHistory
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProjectErasureDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`version-in-use`: Version is in use."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-146e9"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Erase the history of a deleted project
      tags:
        - Retention
  /v1/watch/counters:
    post:
      description: Records how an instance fares after a published change. SDKs call this while a `health` event asks for it. The body can have 32 KiB. It does not count against the rate limit. Send the API key in the X-API-Key header.
      operationId: reportCounters
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CounterReportDto"
            examples:
              Without counts:
                description: In `client`, enter the stream's X-Config-Client header. In `window`, enter the log index of a change. In `change`, enter the log index of a change.
                value:
                  app: shop
                  instance: shop-1
                  client: CLIENT_ID
                  window: 1234567890
                  change: 1234567890
                  used:
                    - checkout
      responses:
        "204":
          description: Recorded, or the window has closed
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          description: "`not-ready`: Node not ready. `overloaded`: Node overloaded. `timeout`: Operation timed out."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
      security:
        - apiKey: []
      summary: Report counts after a change
      tags:
        - Read
  /v1/watch/health:
    post:
      description: Records how an instance fares with the candidates of a rollout. SDKs call this every few seconds while they hold one or serve as a control. The body can have 32 KiB. It does not count against the rate limit. Send the API key in the X-API-Key header.
      operationId: reportHealth
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/HealthReportDto"
            examples:
              Healthy:
                description: In `client`, enter the stream's X-Config-Client header. In `rollout`, enter the change request's `id`. In `attempt`, enter the one from the `candidates` event.
                value:
                  app: shop
                  instance: shop-1
                  client: CLIENT_ID
                  rollout: REQUEST_ID
                  attempt: 9876543210
                  status: healthy
                  used: true
                  uptimeMs: 60000
                  healthyMs: 5000
              Reject the change:
                description: In `client`, enter the stream's X-Config-Client header. In `rollout`, enter the change request's `id`. In `attempt`, enter the one from the `candidates` event.
                value:
                  app: shop
                  instance: shop-1
                  client: CLIENT_ID
                  rollout: REQUEST_ID
                  attempt: 9876543210
                  status: rejected
                  reason: The database refused the connection.
      responses:
        "204":
          description: Recorded, or the rollout has ended
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - apiKey: []
      summary: Report health during a rollout
      tags:
        - Read
  /v1/projects/{projectId}/rollout-previews:
    post:
      description: Checks the stages, the instances and the Prometheus checks. It waits up to three seconds for instances to report whether they count requests. Requires the `editor` role.
      operationId: previewRollout
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PreviewRolloutDto"
            examples:
              Minimal:
                value:
                  keys:
                    - database.primary
              With your own stages:
                value:
                  keys:
                    - database.primary
                  stages:
                    - percent: 10
                      seconds: 600
                    - percent: 50
                      seconds: 600
                    - percent: 100
                      seconds: 600
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RolloutPreviewDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`stages-required`: Rollout required. `no-participants`: No instance can take part in the rollout. `rollout-not-ready`: Rollout cannot take this step."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Check whether a rollout could start
      tags:
        - Rollouts
  /v1/rollouts:
    get:
      description: Returns the latest rollout of each change request in the projects that you can access, newest first.
      operationId: listRollouts
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - name: projectId
          required: false
          in: query
          description: Only return the rollouts of this project.
          schema:
            type: string
        - $ref: "#/components/parameters/environments"
        - name: shared
          required: false
          in: query
          description: If true, the list includes the rollouts of the shared configs that the projects link. Defaults to `false`.
          schema:
            type: string
            enum:
              - "true"
              - "false"
        - name: only
          required: false
          in: query
          description: "`active` returns only running and paused rollouts. `unfinished` adds the halted ones whose change request has not been edited, published, withdrawn or superseded (`isSuperseded`) since."
          schema:
            type: string
            enum:
              - active
              - unfinished
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfRolloutSummaryDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List rollouts
      tags:
        - Rollouts
    post:
      description: Starts the rollout of a change request that has stages, under the same conditions as publishing. The configs keep their values until the last stage has passed. A halted rollout can be started again.
      operationId: startRollout
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/StartRolloutDto"
            examples:
              Minimal:
                description: In `requestId`, enter the change request's `id`. In `hash`, enter the change request's `hash`.
                value:
                  requestId: REQUEST_ID
                  hash: "0000000000000000000000000000000000000000000000000000000000000000"
              Publish if no instance is connected:
                description: In `requestId`, enter the change request's `id`. In `hash`, enter the change request's `hash`.
                value:
                  requestId: REQUEST_ID
                  hash: "0000000000000000000000000000000000000000000000000000000000000000"
                  unstaged: true
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RolloutDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          description: "`request-not-found`: Change request not found. `config-not-found`: Config not found. `schema-not-found`: Schema not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `state-too-large`: Memory budget exceeded. `request-changed`: Change request was edited. `request-closed`: Change request is closed. `request-not-ready`: Change request cannot be published. `rollout-not-ready`: Rollout cannot take this step. `no-participants`: No instance can take part in the rollout. `version-conflict`: Version conflict. `too-many-secrets`: Secret limit reached."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Start a rollout
      tags:
        - Rollouts
  /v1/rollouts/{requestId}:
    get:
      description: Returns the stage, what it waits for, the instances, the evidence and the results of the checks.
      operationId: getRollout
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-653ab"
        - name: series
          required: false
          in: query
          description: If true, the evidence includes its course over time. Defaults to `false`.
          schema:
            type: string
            enum:
              - "true"
              - "false"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RolloutDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/rollout-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a rollout
      tags:
        - Rollouts
  /v1/rollouts/{requestId}/pause:
    post:
      description: Keeps the rollout in its stage. It can still halt by itself. Requires the `editor` role.
      operationId: pauseRollout
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ControlRolloutDto"
            examples:
              Minimal:
                value: {}
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RolloutDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/rollout-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/rollout-not-ready"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Pause a rollout
      tags:
        - Rollouts
  /v1/rollouts/{requestId}/resume:
    post:
      description: Lets a paused rollout continue. Requires the `editor` role.
      operationId: resumeRollout
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ControlRolloutDto"
            examples:
              Minimal:
                value: {}
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RolloutDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/rollout-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/rollout-not-ready"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Resume a rollout
      tags:
        - Rollouts
  /v1/rollouts/{requestId}/halt:
    post:
      description: Returns all instances to the published values. Nothing is written. Requires the `editor` role, but no approval.
      operationId: haltRollout
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ControlRolloutDto"
            examples:
              Minimal:
                value: {}
              With a reason:
                value:
                  note: Orders are failing.
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RolloutDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/rollout-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/rollout-not-ready"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Halt a rollout
      tags:
        - Rollouts
  /v1/rollouts/{requestId}/finish:
    post:
      description: Publishes the change without the remaining stages. If the safeguards require stages, this needs `emergency`.
      operationId: finishRollout
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/FinishRolloutDto"
            examples:
              Minimal:
                value: {}
              Skip required stages in an emergency:
                value:
                  emergency: Checkout is down.
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RolloutDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/rollout-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`rollout-not-ready`: Rollout cannot take this step. `stages-required`: Rollout required. `too-many-emergencies`: Too many unacknowledged emergency changes."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Finish a rollout early
      tags:
        - Rollouts
  /v1/projects/{projectId}/safeguards:
    get:
      description: Requires the `viewer` role.
      operationId: getSafeguards
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SafeguardsDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get the safeguards of a project
      tags:
        - Rollouts
    put:
      description: "Omitted fields keep their values. To turn them off, send `stages: null`, `checks: []` or `false`. Project admins can add or tighten safeguards. Only system administrators can weaken them. Each environment has its own."
      operationId: setSafeguards
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SetSafeguardsDto"
            examples:
              Size guard only:
                value:
                  sizeGuard: true
              Required stages only:
                value:
                  stages:
                    - percent: 10
                      seconds: 600
                    - percent: 50
                      seconds: 600
                    - percent: 100
                      seconds: 600
              Turn all off:
                value: {}
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UpdatedSafeguardsDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/source-less-protected"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Set the safeguards of a project
      tags:
        - Rollouts
  /v1/watch/turns:
    post:
      description: Waits until the instance may restart its service, for at most 25 seconds. The instances of one app share their turns, and asking again is harmless. The body can have 32 KiB. It does not count against the rate limit. Send the API key in the X-API-Key header.
      operationId: askForTurn
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TurnAskDto"
            examples:
              A quarter at a time:
                description: In `client`, enter the stream's X-Config-Client header. In `index`, enter the log index of a change.
                value:
                  app: shop
                  instance: shop-1
                  client: CLIENT_ID
                  command: 5e1d7c0a9b3f2e48
                  index: 1234567890
                  keys:
                    - checkout
                  maxUnavailable: 25%
      responses:
        "200":
          description: Whether the instance has a turn
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TurnDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
      security:
        - apiKey: []
      summary: Ask for a turn to restart
      tags:
        - Read
  /v1/watch/turns/results:
    post:
      description: Ends a turn, or stops the restarts of the app. An instance that takes turns reports every start, with the values that its service started with. The body can have 32 KiB. It does not count against the rate limit. Send the API key in the X-API-Key header.
      operationId: reportRestart
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TurnResultDto"
            examples:
              Healthy:
                description: In `client`, enter the stream's X-Config-Client header. In `index`, enter the log index of a change.
                value:
                  app: shop
                  instance: shop-1
                  client: CLIENT_ID
                  command: 5e1d7c0a9b3f2e48
                  index: 1234567890
                  result: healthy
                  serviceUptimeMs: 8000
              Crashed:
                description: In `client`, enter the stream's X-Config-Client header. In `index`, enter the log index of a change.
                value:
                  app: shop
                  instance: shop-1
                  client: CLIENT_ID
                  command: 5e1d7c0a9b3f2e48
                  index: 1234567890
                  result: failed
                  failure:
                    kind: exit
                    exitCode: 1
                  serviceUptimeMs: 900
      responses:
        "204":
          description: Recorded
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - apiKey: []
      summary: Report the result of a restart
      tags:
        - Read
  /v1/projects/{projectId}/protection:
    get:
      description: "`approvals` is 0 if the project is not protected. Requires the `viewer` role."
      operationId: getProtection
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProtectionDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get the protection settings of a project
      tags:
        - Requests
    put:
      description: Requires an approved change request for changes of configs and secrets. Project admins can add or tighten protection. Only system administrators can weaken it. Omitted fields keep their values.
      operationId: setProtection
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SetProtectionDto"
            examples:
              Minimal:
                value:
                  approvals: 1
              Listed approvers:
                description: In `approvers`, enter an existing user's email address.
                value:
                  approvals: 1
                  approvers:
                    - user@example.com
              No emergencies:
                value:
                  approvals: 1
                  emergency: nobody
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProtectionDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/source-less-protected"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Protect a project
      tags:
        - Requests
    delete:
      description: Allows config changes without approval again. Available only to system administrators.
      operationId: liftProtection
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`source-less-protected`: Shared config is less protected than its consumer."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Remove the protection of a project
      tags:
        - Requests
  /v1/requests:
    get:
      description: Returns change requests that affect projects you can access, newest first.
      operationId: listRequests
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - name: projectId
          required: false
          in: query
          description: Only return change requests that affect this project.
          schema:
            type: string
        - $ref: "#/components/parameters/environments"
        - name: state
          required: false
          in: query
          description: Only return change requests in this state.
          schema:
            type: string
            enum:
              - open
              - approved
              - rejected
              - failed
              - published
              - ended
              - withdrawn
        - name: waitingFor
          required: false
          in: query
          description: "Only return change requests that need your action: those you can approve or acknowledge, and your own that were rejected, failed, are outdated or are ready to publish."
          schema:
            type: string
            enum:
              - me
        - name: only
          required: false
          in: query
          description: "Only return change requests that are not over: those that are not published yet, running temporary changes, failed expiries and unacknowledged emergency changes."
          schema:
            type: string
            enum:
              - active
        - name: createdBy
          required: false
          in: query
          description: Only return active change requests that the user with this ID opened.
          schema:
            type: string
        - name: key
          required: false
          in: query
          description: Only return active change requests that change this config of `projectId`.
          schema:
            type: string
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfRequestDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List change requests
      tags:
        - Requests
    post:
      description: A change request is a changeset that waits for approval, a scheduled time, or both. Even if it needs no approval, it stays open until it is published, unless it has `publishOnApproval`, `publishAt` or `until`. Requires the same roles as making the changes directly.
      operationId: openRequest
      parameters:
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateRequestDto"
            examples:
              A trial rollout of a few seconds:
                description: In `projectId`, enter a project's `id`.
                value:
                  title: Move the database to port 6432
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: patch
                      patch:
                        - op: replace
                          path: /port
                          value: 6432
                  stages:
                    - percent: 50
                      seconds: 2
                    - percent: 100
                      seconds: 2
              Minimal:
                description: In `projectId`, enter a project's `id`.
                value:
                  title: Move the database to port 6433
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: patch
                      patch:
                        - op: replace
                          path: /port
                          value: 6433
              A rollout with a Prometheus check:
                description: In `projectId`, enter a project's `id`.
                value:
                  title: Move the database to port 6434
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: patch
                      patch:
                        - op: replace
                          path: /port
                          value: 6434
                  stages:
                    - percent: 10
                      seconds: 600
                    - percent: 50
                      seconds: 600
                    - percent: 100
                      seconds: 600
                  checks:
                    - name: queue
                      query: queue_length{pod=~"$holders"}
                      max: 100
              Scheduled:
                description: In `projectId`, enter a project's `id`.
                value:
                  title: Move the database to port 6435
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: patch
                      patch:
                        - op: replace
                          path: /port
                          value: 6435
                  publishAt: 2099-01-31T09:00:00Z
              Temporary:
                description: In `projectId`, enter a project's `id`.
                value:
                  title: Move the database to port 6436
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: patch
                      patch:
                        - op: replace
                          path: /port
                          value: 6436
                  until: 2099-01-31T17:00:00Z
              A promotion:
                description: In `projectId`, enter an environment's `id`.
                value:
                  title: Promote to production
                  promotion:
                    projectId: ENVIRONMENT_ID
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found-1bec5"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`request-not-ready`: Change request cannot be published. `stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-requests`: Too many open change requests. `not-an-environment`: Not an environment. `version-conflict`: Version conflict. `key-taken`: Config key already exists. `state-too-large`: Memory budget exceeded. `too-many-secrets`: Secret limit reached. `no-participants`: No instance can take part in the rollout. `rollout-not-ready`: Rollout cannot take this step. `risky-change`: Risky change."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "410":
          $ref: "#/components/responses/version-gone"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "428":
          $ref: "#/components/responses/version-required"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Open a change request
      tags:
        - Requests
  /v1/requests/{requestId}:
    get:
      description: Returns the change request with the diff of each item, its history, and the reason why it cannot be published yet, if any.
      operationId: getRequest
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/request-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a change request
      tags:
        - Requests
    put:
      description: Replaces the items, schedule and title of the version identified by `hash`. This clears all approvals and reopens a rejected change request. Available to its authors, if they have the roles for all of its changes. A change request can be edited at most 100 times. If `requireWork` is omitted, it keeps its value while there are stages. Null resets it.
      operationId: editRequest
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditRequestDto"
            examples:
              Minimal:
                description: In `projectId`, enter a project's `id`. In `hash`, enter the change request's `hash`.
                value:
                  title: Move the database to port 6437
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: patch
                      patch:
                        - op: replace
                          path: /port
                          value: 6437
                  hash: "0000000000000000000000000000000000000000000000000000000000000000"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/request-not-found-36883"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`request-changed`: Change request was edited. `request-closed`: Change request is closed. `request-not-ready`: Change request cannot be published. `stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-requests`: Too many open change requests. `not-an-environment`: Not an environment. `version-conflict`: Version conflict. `key-taken`: Config key already exists. `state-too-large`: Memory budget exceeded. `too-many-secrets`: Secret limit reached. `too-many-edits`: Too many edits to the change request. `risky-change`: Risky change."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "410":
          $ref: "#/components/responses/version-gone"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "428":
          $ref: "#/components/responses/version-required"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Edit a change request
      tags:
        - Requests
  /v1/requests/{requestId}/approve:
    post:
      description: Approves the version identified by `hash`. The approval counts for each project in which you could make the changes directly, for as long as you can. Authors cannot approve their own change request.
      operationId: approveRequest
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DecideRequestDto"
            examples:
              Minimal:
                description: In `hash`, enter the change request's `hash`.
                value:
                  hash: "0000000000000000000000000000000000000000000000000000000000000000"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/request-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/request-changed"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Approve a change request
      tags:
        - Requests
  /v1/requests/{requestId}/reject:
    post:
      description: The author sees the note and can edit the change request to reopen it. Requires the same role as approving it.
      operationId: rejectRequest
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DecideRequestDto"
            examples:
              Minimal:
                description: In `hash`, enter the change request's `hash`.
                value:
                  hash: "0000000000000000000000000000000000000000000000000000000000000000"
                  note: The new port is not open yet.
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/request-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/request-changed"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Reject a change request
      tags:
        - Requests
  /v1/requests/{requestId}/withdraw:
    post:
      description: Available to its authors and to admins of all affected projects. A restricted API token must have the roles for all of its changes.
      operationId: withdrawRequest
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WithdrawRequestDto"
            examples:
              Minimal:
                value: {}
              Only if it has not been edited:
                description: In `hash`, enter the change request's `hash`.
                value:
                  hash: "0000000000000000000000000000000000000000000000000000000000000000"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/request-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/request-changed"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Withdraw a change request
      tags:
        - Requests
  /v1/requests/{requestId}/update:
    post:
      description: Rebases the changes onto the current versions of their configs, which clears all approvals. Fails with `version-conflict` if another user changed the same value. Available to its authors.
      operationId: updateRequest
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DecideRequestDto"
            examples:
              Minimal:
                description: In `hash`, enter the change request's `hash`.
                value:
                  hash: "0000000000000000000000000000000000000000000000000000000000000000"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/request-not-found-36883"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`request-changed`: Change request was edited. `request-closed`: Change request is closed. `request-not-ready`: Change request cannot be published. `stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-requests`: Too many open change requests. `not-an-environment`: Not an environment. `version-conflict`: Version conflict. `key-taken`: Config key already exists. `state-too-large`: Memory budget exceeded. `too-many-secrets`: Secret limit reached. `too-many-edits`: Too many edits to the change request."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "410":
          $ref: "#/components/responses/version-gone"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "428":
          $ref: "#/components/responses/version-required"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Update an outdated change request
      tags:
        - Requests
  /v1/requests/{requestId}/reopen:
    post:
      description: Takes over a change request whose author was deleted or suspended, or has lost a role. Withdraws it and returns a new one with the same changes and times, which needs new approvals. A scheduled time that has passed is dropped. Requires the same roles as making the changes directly.
      operationId: reopenRequest
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DecideRequestDto"
            examples:
              Minimal:
                description: In `hash`, enter the change request's `hash`.
                value:
                  hash: "0000000000000000000000000000000000000000000000000000000000000000"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/request-not-found-36883"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`request-changed`: Change request was edited. `request-closed`: Change request is closed. `request-not-ready`: Change request cannot be published. `stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-requests`: Too many open change requests. `not-an-environment`: Not an environment. `version-conflict`: Version conflict. `key-taken`: Config key already exists. `state-too-large`: Memory budget exceeded. `too-many-secrets`: Secret limit reached."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "410":
          $ref: "#/components/responses/version-gone"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "428":
          $ref: "#/components/responses/version-required"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Reopen a change request as your own
      tags:
        - Requests
  /v1/requests/{requestId}/publish:
    post:
      description: Applies the changes atomically. The change request must have all required approvals, and its scheduled time, if any, must have passed. Requires the same roles as making the changes directly.
      operationId: publishRequest
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DecideRequestDto"
            examples:
              Minimal:
                description: In `hash`, enter the change request's `hash`.
                value:
                  hash: "0000000000000000000000000000000000000000000000000000000000000000"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/request-not-found-36883"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`request-changed`: Change request was edited. `request-closed`: Change request is closed. `request-not-ready`: Change request cannot be published. `stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-requests`: Too many open change requests. `not-an-environment`: Not an environment. `version-conflict`: Version conflict. `key-taken`: Config key already exists. `state-too-large`: Memory budget exceeded. `too-many-secrets`: Secret limit reached. `risky-change`: Risky change."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "410":
          $ref: "#/components/responses/version-gone"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "428":
          $ref: "#/components/responses/version-required"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-5643f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Publish a change request
      tags:
        - Requests
  /v1/requests/{requestId}/expire:
    post:
      description: "Restores the original of each value that the temporary change still owns. The rules of undo apply: in a protected project this needs no approval only within the undo window, and while it is the last change of its configs. Requires the same roles as making the changes directly."
      operationId: expireRequest
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ExpireRequestDto"
            examples:
              Minimal:
                value: {}
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/request-not-found-36883"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`request-changed`: Change request was edited. `request-closed`: Change request is closed. `request-not-ready`: Change request cannot be published. `stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-requests`: Too many open change requests. `not-an-environment`: Not an environment. `version-conflict`: Version conflict. `key-taken`: Config key already exists. `state-too-large`: Memory budget exceeded. `too-many-secrets`: Secret limit reached. `too-many-emergencies`: Too many unacknowledged emergency changes."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "410":
          $ref: "#/components/responses/version-gone"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "428":
          $ref: "#/components/responses/version-required"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Expire a temporary change now
      tags:
        - Requests
  /v1/requests/{requestId}/seen:
    post:
      description: Acknowledges it for the projects that you may review. It stays flagged until a user other than its author has done so for each of its projects. Requires the `editor` role.
      operationId: confirmEmergency
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ConfirmRequestDto"
            examples:
              Minimal:
                value: {}
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/request-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/request-changed"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Acknowledge an emergency change
      tags:
        - Requests
  /v1/requests/{requestId}/comments:
    get:
      description: Returns the comments that were written while it affected a project that you can access, oldest first.
      operationId: listComments
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfCommentDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/request-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the comments on a change request
      tags:
        - Requests
    post:
      description: Available to every user who can see the change request, even after it is closed, but not to API tokens that are restricted to the `viewer` role. A comment does not affect approvals. Each user can add up to 100.
      operationId: addComment
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddCommentDto"
            examples:
              Minimal:
                value:
                  text: Is the new port open in the firewall?
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CommentDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/request-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`too-many-comments`: Too many comments on the change request."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Comment on a change request
      tags:
        - Requests
  /v1/requests/{requestId}/comments/{commentId}:
    delete:
      description: Permanently removes the text from the database of every node. Available to its author and to admins of all affected projects.
      operationId: deleteComment
      parameters:
        - $ref: "#/components/parameters/requestId"
        - name: commentId
          required: true
          in: path
          schema:
            type: string
          description: The comment ID.
          example: "43"
        - name: erase
          required: false
          in: query
          description: If true, also purges the text from the Raft log, even if the comment is already deleted. Requires a system administrator. Defaults to `false`.
          schema:
            type: string
            enum:
              - "true"
              - "false"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          description: "`request-not-found`: Change request not found. `comment-not-found`: Comment not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Delete a comment
      tags:
        - Requests
  /v1/approvers:
    post:
      description: Returns the users who could approve these changes if you opened a change request for them. Nothing is stored. Requires the `viewer` role in each project.
      operationId: previewApprovers
      parameters:
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PreviewApproversDto"
            examples:
              Minimal:
                description: In `projectId`, enter a project's `id`.
                value:
                  changes:
                    - projectId: PROJECT_ID
                      operation: update
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApproversDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Find out who could approve a change
      tags:
        - Requests
  /v1/requests/{requestId}/approvers:
    get:
      description: Returns the users who can give the missing approvals. `projects` is empty if the change request is approved, rejected or closed.
      operationId: getApprovers
      parameters:
        - $ref: "#/components/parameters/requestId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApproversDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/request-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Find out who can approve a change request
      tags:
        - Requests
  /v1/projects/{projectId}/secrets/{name}/rotations:
    post:
      description: Reviewers see the name of the secret and the configs that use it, never the value. It replaces your earlier change request for this secret. It stays open until it is published, unless it has `publishOnApproval`. Requires the `editor` role.
      operationId: createRotation
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/name"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateRotationDto"
            examples:
              Minimal:
                value:
                  value: n3w-s3cret
              In stages:
                value:
                  value: n3w-s3cret
                  stages:
                    - percent: 10
                      seconds: 600
                    - percent: 50
                      seconds: 600
                    - percent: 100
                      seconds: 600
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-a48dc"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`version-conflict`: Version conflict. `too-many-secrets`: Secret limit reached. `too-many-requests`: Too many open change requests. `request-not-ready`: Change request cannot be published. `stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `rollout-not-ready`: Rollout cannot take this step. `no-participants`: No instance can take part in the rollout. `risky-change`: Risky change."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Open a change request that rotates a secret
      tags:
        - Secrets
  /v1/projects/{projectId}/environments:
    get:
      description: Requires the `admin` role. To list only the environments where you have a role, use `GET /v1/projects?include=environments`.
      operationId: listEnvironments
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfProjectDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the environments of a project
      tags:
        - Environments
    post:
      description: An environment is a separate project, and its ID works wherever a project ID does. It starts empty, with a copy of the base project's current roles and its own API key, which is returned only once. It also gets the protection and safeguards of its base project or, if its name counts as production, of the oldest production that has them. Prometheus checks are not copied. Promote configs to fill it. Requires the `admin` role.
      operationId: createEnvironment
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateEnvironmentDto"
            examples:
              Minimal:
                value:
                  name: production
              Like another environment:
                description: In `like`, enter an environment's `id`.
                value:
                  name: production-eu
                  like: ENVIRONMENT_ID
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CreatedProjectDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`name-taken`: Name already in use. `nested-environment`: Environments cannot be nested. `too-many-environments`: Too many environments."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-146e9"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Create an environment
      tags:
        - Environments
  /v1/projects/{projectId}/promotions:
    post:
      description: Copies the base project's current configs to the environment and preserves the environment's overrides. New configs are created, and deletions are applied to configs that have no overrides. With `dryRun`, nothing is written. A retry with the same Idempotency-Key returns only the changesets. Requires the `viewer` role in every project that is read, plus the role that each change requires.
      operationId: promote
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PromoteDto"
            examples:
              Dry run:
                value:
                  dryRun: true
              All configs:
                value: {}
              Some configs:
                value:
                  keys:
                    - database.primary
              From the environment staging:
                value:
                  from: staging
              With an override of staging:
                value:
                  from: staging
                  include:
                    - key: database.primary
                      pointer: /port
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PromotionDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found-a0fcf"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-emergencies`: Too many unacknowledged emergency changes. `not-an-environment`: Not an environment. `version-conflict`: Version conflict. `key-taken`: Config key already exists. `state-too-large`: Memory budget exceeded. `too-many-secrets`: Secret limit reached. `risky-change`: Risky change."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Promote configs to an environment
      tags:
        - Environments
  /v1/projects/{projectId}/configs/{key}/overrides:
    get:
      description: Returns the differences between a config in an environment and the base version that it was promoted from. Requires the `viewer` role in both the environment and its base project.
      operationId: listOverrides
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/OverrideDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-9135e"
        "409":
          description: "`not-an-environment`: Not an environment."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the overrides of a config
      tags:
        - Environments
  /v1/changesets:
    get:
      description: Returns changesets that affect projects you can access, newest first. Items in other projects are omitted.
      operationId: listChangesets
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - name: projectId
          required: false
          in: query
          description: Only return changesets that affect this project.
          schema:
            type: string
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfChangesetDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List changesets
      tags:
        - Changesets
    post:
      description: Atomically changes multiple configs, in one or more projects. Readers see all of the changes at the same time. Each item requires the same role as the equivalent single-config request. With `dryRun`, nothing is written, and the 200 response lists the diff and any errors.
      operationId: createChangeset
      parameters:
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateChangesetDto"
            examples:
              Minimal:
                description: In `projectId`, enter a project's `id`.
                value:
                  title: Move the database to port 5434
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: patch
                      patch:
                        - op: replace
                          path: /port
                          value: 5434
              Dry run:
                description: In `projectId`, enter a project's `id`.
                value:
                  title: Move the database to port 5435
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: patch
                      patch:
                        - op: replace
                          path: /port
                          value: 5435
                  dryRun: true
              Update one config and create another:
                description: In `projectId`, enter a project's `id`. In `expectedVersion`, enter the current `version`. In `schemaId`, enter a schema's `id`.
                value:
                  title: Add a replica
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: update
                      content:
                        host: db.internal
                        port: 5433
                      expectedVersion: 1
                    - projectId: PROJECT_ID
                      key: database.replica
                      operation: create
                      schemaId: SCHEMA_ID
                      content:
                        host: db.internal
                        port: 5432
              Roll back:
                description: In `projectId`, enter a project's `id`. In `expectedVersion`, enter the current `version`.
                value:
                  title: Move the database back
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: rollback
                      targetVersion: 1
                      expectedVersion: 2
              Undo, with the items from its preview:
                description: In `reverts`, enter the log index of a change. In `projectId`, enter a project's `id`. In `expectedVersion`, enter the current `version`.
                value:
                  title: Undo the move
                  reverts: 1234567890
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: update
                      content:
                        host: db.internal
                        port: 5432
                      expectedVersion: 2
              Delete:
                description: In `projectId`, enter a project's `id`. In `expectedVersion`, enter the current `version`.
                value:
                  title: Remove the database
                  items:
                    - projectId: PROJECT_ID
                      key: database.primary
                      operation: delete
                      expectedVersion: 1
      responses:
        "200":
          description: The result of a dry run.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangesetResultDto"
              x-exact-schema:
                $ref: "#/components/schemas/ChangesetDryRunDto"
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangesetDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found-1bec5"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/stages-required-01015"
        "410":
          $ref: "#/components/responses/version-gone"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "428":
          $ref: "#/components/responses/version-required"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Apply a changeset
      tags:
        - Changesets
  /v1/changesets/{changesetId}:
    get:
      description: Returns the changeset with the diff of each item. Requires a role in an affected project. Items in other projects are omitted.
      operationId: getChangeset
      parameters:
        - $ref: "#/components/parameters/changesetId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangesetWithChangesDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/changeset-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a changeset
      tags:
        - Changesets
  /v1/changesets/{changesetId}/revert:
    post:
      description: Creates a changeset that restores every affected config to its previous state. Fails with `version-conflict` if any of them has changed since. Reverting an update requires the `editor` role; reverting any other operation requires `admin`.
      operationId: revertChangeset
      parameters:
        - $ref: "#/components/parameters/changesetId"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RevertChangesetDto"
            examples:
              Minimal:
                value: {}
              Dry run:
                value:
                  dryRun: true
      responses:
        "200":
          description: The result of a dry run.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangesetResultDto"
              x-exact-schema:
                $ref: "#/components/schemas/ChangesetDryRunDto"
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangesetDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          description: "`changeset-not-found`: Changeset not found. `project-not-found`: Project not found. `config-not-found`: Config not found. `schema-not-found`: Schema not found. `revision-not-found`: Revision not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/stages-required-01015"
        "410":
          $ref: "#/components/responses/version-gone"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "428":
          $ref: "#/components/responses/version-required"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Revert a changeset
      tags:
        - Changesets
  /v1/projects/{projectId}/shares/{key}/{consumerId}:
    put:
      description: Lets the project or environment `consumerId` link the config. Its admins can then read the config and the values of its secrets. Requires the `admin` role in the owner's project, and no role in the consumer.
      operationId: shareConfig
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/consumerId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ShareDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-9135e"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`config-linked`: Config is linked. `link-conflict`: Config cannot be shared or linked."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Share a config with another project
      tags:
        - Shared configs
    delete:
      description: Deletes the consumer's copy, if it has one. A protected consumer must unlink the config first. Its services may still know the config's secrets, so rotate them. Requires the `admin` role in the owner's project.
      operationId: unshareConfig
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/consumerId"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/confirm-ac97a"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "With `dryRun`: a preview of the deletion."
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeletionPreviewDto"
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found-5f917"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`config-in-use`: Config in use."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Stop sharing a config with a project
      tags:
        - Shared configs
  /v1/projects/{projectId}/shares:
    get:
      description: Returns one item for each config and consumer, sorted by key. Requires the `viewer` role.
      operationId: listShares
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/key-fff17"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfShareDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the consumers of shared configs
      tags:
        - Shared configs
  /v1/projects/{projectId}/links/{key}:
    put:
      description: Creates a read-only copy that follows the shared config. If the project already has the key, services must get the same bytes from both. The owner must be protected at least as strictly as this project. In a protected project, the user who shared the config cannot link it. Requires the `admin` role.
      operationId: linkConfig
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LinkConfigDto"
            examples:
              Minimal:
                description: In `sourceProjectId`, enter the `id` of the project that shared the config.
                value:
                  sourceProjectId: OWNER_ID
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LinkDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found-5f917"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`config-linked`: Config is linked. `link-conflict`: Config cannot be shared or linked. `source-less-protected`: Shared config is less protected than its consumer. `state-too-large`: Memory budget exceeded. `rollout-running`: Config is in a rollout. `too-many-copies`: Too many copies of shared configs."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Link a shared config
      tags:
        - Shared configs
    delete:
      description: Deletes the copy, or with `keep` turns it into a config of this project, with the schema `any-json`. The config stays shared, so it can be linked again. In a protected project, this needs `emergency`. Requires the `admin` role.
      operationId: unlinkConfig
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/confirm-ac97a"
        - $ref: "#/components/parameters/emergency"
        - name: keep
          required: false
          in: query
          description: If true, the copy becomes the project's own config, with its secrets. Services get the same bytes. Defaults to `false`.
          schema:
            type: boolean
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "With `dryRun`: a preview of the deletion."
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeletionPreviewDto"
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found-5f917"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`config-in-use`: Config in use. `too-many-emergencies`: Too many unacknowledged emergency changes. `link-conflict`: Config cannot be shared or linked. `too-many-secrets`: Secret limit reached. `state-too-large`: Memory budget exceeded."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Unlink a shared config
      tags:
        - Shared configs
  /v1/projects/{projectId}/links:
    get:
      description: Returns the configs that the project has linked or may link, by owner. Requires the `viewer` role.
      operationId: listLinks
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/key-fff17"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfLinkDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the configs that are shared with a project
      tags:
        - Shared configs
  /v1/projects/{projectId}/delegation:
    get:
      description: Both settings are off by default. Requires the `viewer` role.
      operationId: getDelegation
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DelegationDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get the delegation settings of a project
      tags:
        - Projects
    put:
      description: Omitted fields are left unchanged. Each environment has its own settings, and inherits nothing. Requires the `admin` role.
      operationId: setDelegation
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SetDelegationDto"
            examples:
              Editors create configs:
                value:
                  editorsCreateConfigs: true
              Admins copy the project:
                value:
                  adminsCopyProject: true
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DelegationDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Let editors create configs, or admins copy the project
      tags:
        - Projects
  /v1/projects/{projectId}/secrets:
    get:
      description: Returns the name and version of each secret, and the configs that reference it. Values are never returned. Requires the `viewer` role.
      operationId: listSecrets
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfSecretDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the secrets of a project
      tags:
        - Secrets
  /v1/projects/{projectId}/secrets/{name}:
    put:
      description: Creates the secret or replaces its value. Configs that reference it get a new version immediately. Repeating the current value changes nothing, and is recorded in the audit log. If the protection has `secrets`, a name that ever had a value needs `emergency` or a change request. Requires the `editor` role.
      operationId: putSecret
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/name"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PutSecretDto"
            examples:
              Minimal:
                value:
                  value: s3cret
              Create, but never overwrite:
                value:
                  value: s3cret
                  expectedVersion: 0
              Replace a leaked value:
                value:
                  value: n3w-s3cret
                  keepPrevious: false
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SecretDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`version-conflict`: Version conflict. `too-many-secrets`: Secret limit reached. `too-many-emergencies`: Too many unacknowledged emergency changes. `risky-change`: Risky change. `state-too-large`: Memory budget exceeded."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-5643f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Set or rotate a secret
      tags:
        - Secrets
    delete:
      description: Fails while any config references the secret. The value cannot be restored. Requires the `editor` role.
      operationId: deleteSecret
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/name"
        - $ref: "#/components/parameters/expectedVersion"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-a48dc"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`secret-in-use`: Secret in use. `version-conflict`: Version conflict."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Delete a secret
      tags:
        - Secrets
  /v1/projects/{projectId}/secrets/{name}/undo:
    post:
      description: Rotates to the value that the last rotation kept, and keeps nothing. If the protection has `secrets`, this needs `emergency` after the undo window. It also does while a newer, halted rotation is open. Requires the `editor` role.
      operationId: undoSecret
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/name"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UndoSecretDto"
            examples:
              Minimal:
                value: {}
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SecretDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found-a48dc"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`version-conflict`: Version conflict. `too-many-secrets`: Secret limit reached. `too-many-emergencies`: Too many unacknowledged emergency changes. `secret-not-kept`: Previous value not kept. `rollout-running`: Config is in a rollout. `rollout-not-ready`: Rollout cannot take this step."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-08a06"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Undo the last rotation of a secret
      tags:
        - Secrets
  /v1/schemas:
    get:
      description: "`q` searches the name, description and `$id`. Use `deleted=true` to list the schemas that you can restore instead. Available to all users."
      operationId: listSchemas
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/sort"
        - name: deleted
          required: false
          in: query
          description: Lists only the deleted schemas that you can restore. Defaults to `false`.
          schema:
            type: boolean
        - name: projectId
          required: false
          in: query
          description: Only return schemas owned by this project.
          schema:
            type: string
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfSchemaDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List schemas
      tags:
        - Schemas
    post:
      description: The schema is compiled and its references are resolved before it is stored. An unresolvable `$ref` is rejected. Available to system administrators and, with `projectId`, to admins of that project.
      operationId: createSchema
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateSchemaDto"
            examples:
              Minimal:
                value:
                  name: database-connection
                  content:
                    type: object
                    properties:
                      host:
                        type: string
                      port:
                        type: integer
                        minimum: 1
                        maximum: 65535
                    required:
                      - host
                      - port
              Owned by a project:
                description: In `projectId`, enter a project's `id`.
                value:
                  name: flags
                  projectId: PROJECT_ID
                  content:
                    additionalProperties:
                      type: boolean
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WrittenSchemaDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`name-taken`: Name already in use. `schema-id-taken`: Schema $id already in use. `state-too-large`: Memory budget exceeded."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-333d9"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Create a schema
      tags:
        - Schemas
  /v1/schemas/{schemaId}/versions:
    get:
      description: Returns versions newest first. Available to all users.
      operationId: listSchemaVersions
      parameters:
        - $ref: "#/components/parameters/schemaId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/content"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfSchemaVersionItemDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/schema-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the versions of a schema
      tags:
        - Schemas
  /v1/schemas/{schemaId}/versions/{version}:
    get:
      description: Available to all users.
      operationId: getSchemaVersion
      parameters:
        - $ref: "#/components/parameters/schemaId"
        - $ref: "#/components/parameters/version"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SchemaVersionDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          description: "`schema-not-found`: Schema not found. `schema-version-not-found`: Schema version not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a version of a schema
      tags:
        - Schemas
  /v1/schemas/{schemaId}/validate:
    post:
      description: Nothing is stored. Available to all users.
      operationId: validateWithSchema
      parameters:
        - $ref: "#/components/parameters/schemaId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ContentDto"
            examples:
              Minimal:
                value:
                  content:
                    host: db.internal
                    port: 5432
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/VerdictDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/schema-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-25ec2"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Validate a value against a schema
      tags:
        - Schemas
  /v1/auth/grants:
    post:
      description: Authorizes a client to log in as you. The console calls this when you confirm a `cg login`. The grant expires after five minutes and can be used once.
      operationId: grantLogin
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/GrantLoginDto"
            examples:
              Minimal:
                description: In `code`, enter the code that the client shows.
                value:
                  code: "000000000000000"
                  machine: laptop
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GrantedLoginDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`code-used`: Login code already used."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Authorize a CLI login
      tags:
        - Authentication
  /v1/auth/exchange:
    post:
      description: Returns tokens for the user who authorized the login. Poll this endpoint until the user has entered the code, or call it once the browser has returned `answer`. To name your machine in the list of sessions, send its percent-encoded name in the header `X-Machine-Name`.
      operationId: takeLogin
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TakeLoginDto"
            examples:
              Minimal:
                description: In `secret`, enter the secret from which the code was derived.
                value:
                  secret: SECRET_____________________________________
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LoggedInDto"
        "400":
          $ref: "#/components/responses/malformed-json"
        "403":
          description: "`login-not-granted`: Login not approved yet."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      summary: Exchange a login grant for tokens
      tags:
        - Authentication
  /v1/users/{userId}:
    patch:
      description: Omitted fields are left unchanged.
      operationId: updateUser
      parameters:
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateUserDto"
            examples:
              Rename:
                value:
                  name: New name
              Change your password:
                description: In `password`, enter a new password. In `currentPassword`, enter your password.
                value:
                  password: NEW_PASSWORD
                  currentPassword: PASSWORD
              Reset a stolen password:
                description: In `password`, enter a new password.
                value:
                  password: NEW_PASSWORD
                  revokeTokens: true
              Make a system administrator:
                value:
                  isAdmin: true
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated-9ed99"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/user-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`email-taken`: Email address already in use. `last-admin`: Last system administrator. `version-conflict`: Version conflict."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-146e9"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Update a user
      tags:
        - Users
    get:
      description: Users can get their own account. System administrators can get any user.
      operationId: getUser
      parameters:
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
        - $ref: "#/components/parameters/If-None-Match-a9455"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserDto"
        "304":
          description: "Not modified: the ETag in If-None-Match is still current."
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/user-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a user
      tags:
        - Users
    delete:
      description: Revokes the user's sessions and API tokens immediately. The user can be restored within 24 hours. The last system administrator cannot be deleted. History names the user until `DELETE /v1/deleted-users/{userId}`.
      operationId: deleteUser
      parameters:
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "With `dryRun`: a preview of the deletion."
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeletionPreviewDto"
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/user-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`last-admin`: Last system administrator. `version-conflict`: Version conflict."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Delete a user
      tags:
        - Users
  /v1/users/{userId}/tokens:
    get:
      description: Returns metadata only, never the token values. Expired tokens stay listed for 30 days. Available to the token owner and system administrators.
      operationId: listTokens
      parameters:
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfTokenDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/user-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List a user's API tokens
      tags:
        - API tokens
    post:
      description: "An API token lets automation read and change configs, schemas, environments and changesets, with at most your own permissions. Send it as `Authorization: Bearer cgt_...`. The token is returned only once. You can create tokens only for yourself."
      operationId: createToken
      parameters:
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateTokenDto"
            examples:
              Minimal:
                value:
                  name: my scripts
              Restricted to a project and role:
                description: In `projectId`, enter a project's `id`.
                value:
                  name: deploy from CI
                  projectId: PROJECT_ID
                  role: editor
                  expiresInDays: 30
              For backups only:
                value:
                  name: nightly backup
                  scope: backup
              For an auditor:
                value:
                  name: annual audit
                  scope: audit
              For managing projects:
                value:
                  name: provisioning
                  scope: manage
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CreatedTokenDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`name-taken`: Name already in use. `too-many-tokens`: Too many API tokens."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Create an API token
      tags:
        - API tokens
  /v1/users/{userId}/tokens/{tokenId}:
    delete:
      description: Takes effect immediately on all nodes. Available to the token owner and system administrators.
      operationId: revokeToken
      parameters:
        - $ref: "#/components/parameters/userId"
        - name: tokenId
          required: true
          in: path
          schema:
            type: string
          description: The API token ID.
          example: b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          description: "`token-not-found`: API token not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Revoke an API token
      tags:
        - API tokens
  /v1/teams:
    get:
      description: Returns your teams, or all teams for a system administrator. With `name`, you also find the teams of your projects, and the admin of any project finds every team.
      operationId: listTeams
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/sort"
        - name: name
          required: false
          in: query
          description: Return only the team with exactly this name.
          schema:
            type: string
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfTeamDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List teams
      tags:
        - Teams
    post:
      description: A team is unrelated to an SSO group with the same name. System administrators only.
      operationId: createTeam
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateTeamDto"
            examples:
              Minimal:
                value:
                  name: payments
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TeamDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`name-taken`: Name already in use."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Create a team
      tags:
        - Teams
  /v1/teams/{teamId}:
    get:
      description: Available to its members, to the members of its projects, and to system administrators.
      operationId: getTeam
      parameters:
        - $ref: "#/components/parameters/teamId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TeamDetailDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/team-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a team with its members and roles
      tags:
        - Teams
    delete:
      description: The team must have no role and be no approver. It cannot be restored. System administrators only.
      operationId: deleteTeam
      parameters:
        - $ref: "#/components/parameters/teamId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/team-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`team-in-use`: Team in use."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Delete a team
      tags:
        - Teams
  /v1/teams/{teamId}/members/{userId}:
    put:
      description: Also succeeds if the user is a member already. System administrators only.
      operationId: addTeamMember
      parameters:
        - $ref: "#/components/parameters/teamId"
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/team-not-found-6ea15"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Add a user to a team
      tags:
        - Teams
    delete:
      description: Takes effect immediately, and approvals that depended on the team lapse. Also succeeds if the user is not a member. System administrators only.
      operationId: removeTeamMember
      parameters:
        - $ref: "#/components/parameters/teamId"
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/team-not-found-6ea15"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Remove a user from a team
      tags:
        - Teams
  /v1/users/{userId}/teams:
    get:
      description: Not paginated. Available to that user and to system administrators.
      operationId: listTeamsOfUser
      parameters:
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfTeamWithRolesDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/user-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the teams of a user, with their roles
      tags:
        - Teams
  /v1/projects/{projectId}/team-roles:
    get:
      description: Not paginated. A user's effective role is the highest of their own role and the roles of their teams and SSO groups. Requires the `viewer` role.
      operationId: listTeamRoles
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfTeamRoleDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the team roles of a project
      tags:
        - Roles
    post:
      description: Requires the `admin` role.
      operationId: grantTeamRole
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/GrantTeamRoleDto"
            examples:
              Minimal:
                description: In `teamId`, enter a team's `id`.
                value:
                  teamId: TEAM_ID
                  role: editor
              In the project and all its environments:
                description: In `teamId`, enter a team's `id`.
                value:
                  teamId: TEAM_ID
                  role: editor
                  allEnvironments: true
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TeamRoleDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          description: "`project-not-found`: Project not found. `team-not-found`: Team not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/role-exists"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Grant a role to a team
      tags:
        - Roles
    patch:
      description: Requires the `admin` role.
      operationId: changeTeamRole
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/teamId-85830"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ChangeRoleDto"
            examples:
              Minimal:
                value:
                  role: viewer
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TeamRoleDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-70f78"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Change the role of a team
      tags:
        - Roles
    delete:
      description: Takes effect immediately, including in the project's environments. Requires the `admin` role.
      operationId: revokeTeamRole
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/teamId-85830"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-70f78"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Revoke the role of a team
      tags:
        - Roles
  /v1/projects/{projectId}/group-roles:
    get:
      description: Not paginated. A user's effective role is the highest of their own role and the roles of their groups. Requires the `viewer` role.
      operationId: listGroupRoles
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfGroupRoleDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the group roles of a project
      tags:
        - Roles
    post:
      description: Groups and their members come from the SSO identity provider. Requires the `admin` role.
      operationId: grantGroupRole
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SetGroupRoleDto"
            examples:
              Minimal:
                value:
                  group: shop-developers
                  role: editor
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GroupRoleDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/role-exists"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Grant a role to a group
      tags:
        - Roles
    patch:
      description: Requires the `admin` role.
      operationId: changeGroupRole
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/group"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/GroupRoleChangeDto"
            examples:
              Minimal:
                value:
                  role: viewer
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GroupRoleDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-43d30"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Change the role of a group
      tags:
        - Roles
    delete:
      description: Takes effect immediately, including in the project's environments. Requires the `admin` role.
      operationId: revokeGroupRole
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/group"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-43d30"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Revoke the role of a group
      tags:
        - Roles
  /v1/projects:
    get:
      description: Returns the projects where you have a role, or all projects for a system administrator. Environments are included only with `include=environments`. `q` searches names and descriptions. Use `deleted=true` to list the projects and environments that you can restore instead.
      operationId: listProjects
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/sort"
        - $ref: "#/components/parameters/ids"
        - name: include
          required: false
          in: query
          description: Includes all environments in the list, or only those whose base project you cannot see. The latter are sorted and searched as `PROJECT/ENVIRONMENT`.
          schema:
            type: string
            enum:
              - environments
              - environments-without-base
        - name: deleted
          required: false
          in: query
          description: Lists only the deleted projects and environments that you can restore. Defaults to `false`.
          schema:
            type: boolean
        - name: copyable
          required: false
          in: query
          description: Lists only the projects that you can name in `like` when you create a project. Defaults to `false`.
          schema:
            type: boolean
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfProjectDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List projects
      tags:
        - Projects
    post:
      description: The response includes the project's API key, which is returned only once. Requires a logged-in system administrator. With `like`, the source's admins can also create a project if it has `adminsCopyProject`, and so can a manage token whose user may.
      operationId: createProject
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateProjectDto"
            examples:
              Minimal:
                value:
                  name: shop
              Like another project:
                description: In `like`, enter a project's `id`.
                value:
                  name: checkout
                  like: PROJECT_ID
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CreatedProjectDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/name-taken"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Create a project
      tags:
        - Projects
  /v1/projects/{projectId}:
    get:
      description: Requires the `viewer` role.
      operationId: getProject
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
        - $ref: "#/components/parameters/If-None-Match-a9455"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProjectDto"
        "304":
          description: "Not modified: the ETag in If-None-Match is still current."
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get a project
      tags:
        - Projects
    patch:
      description: Omitted fields are left unchanged. Requires the `admin` role. An API token can update only an environment, and cannot rename a protected one.
      operationId: updateProject
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateProjectDto"
            examples:
              Describe:
                value:
                  description: Settings for the shop
              Rename:
                value:
                  name: web-shop
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProjectDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/name-taken"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Update a project
      tags:
        - Projects
    delete:
      description: A project that has environments can only be deleted with `include=environments`. Its configs, roles, webhooks, API tokens and API keys stop working immediately and can be restored within 24 hours. Audit records and revisions are kept. Available to system administrators. An environment can also be deleted by admins of its base project. Temporary changes still expire in their other projects, and unpublished change requests that also affect other projects fail.
      operationId: deleteProject
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
        - name: include
          required: false
          in: query
          schema:
            type: string
            enum:
              - environments
          description: Also deletes the project's environments. Restoring the project restores them too.
        - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "With `dryRun`: a preview of the deletion."
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeletionPreviewDto"
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`version-conflict`: Version conflict. `project-has-environments`: Project has environments. `config-linked`: Config is linked. `too-many-requests`: Too many open change requests. `risky-change`: Risky change."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Delete a project
      tags:
        - Projects
  /v1/projects/{projectId}/api-keys:
    post:
      description: The key is returned only once, and its configs cannot be changed. Requires the `admin` role.
      operationId: createApiKey
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateApiKeyDto"
            examples:
              Minimal:
                value:
                  name: checkout
              Limited to some configs:
                value:
                  name: orders
                  configs:
                    - orders
                    - database.*
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CreatedApiKeyDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`name-taken`: Name already in use. `too-many-api-keys`: Too many API keys."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Create a named API key
      tags:
        - Projects
    get:
      description: Requires the `viewer` role.
      operationId: listApiKeys
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApiKeysDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List API keys
      tags:
        - Projects
  /v1/projects/{projectId}/permissions:
    get:
      description: Lets clients hide the actions that you cannot perform. Requires the `viewer` role.
      operationId: getProjectPermissions
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProjectPermissionsDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get your permissions in a project
      tags:
        - Projects
  /v1/auth/me:
    get:
      description: Returns the authenticated user and their project roles.
      operationId: getMe
      parameters:
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MeDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get the current user
      tags:
        - Authentication
  /v1/users/{userId}/roles:
    get:
      description: Available to that user and to system administrators.
      operationId: listRolesOfUser
      parameters:
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfProjectRoleDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/user-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the roles of a user
      tags:
        - Users
  /v1/projects/{projectId}/roles:
    get:
      description: Available to all project members.
      operationId: listRoles
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfRoleDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List the members of a project
      tags:
        - Roles
    post:
      description: Identify the user by `userId` or `email`. Project administrators only.
      operationId: grantRole
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/GrantRoleDto"
            examples:
              By email address:
                description: In `email`, enter an existing user's email address.
                value:
                  email: user@example.com
                  role: editor
              By user ID:
                description: In `userId`, enter a user's `id`.
                value:
                  userId: USER_ID
                  role: editor
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RoleDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          description: "`project-not-found`: Project not found. `user-not-found`: User not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/role-exists"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Grant a project role to a user
      tags:
        - Roles
  /v1/projects/{projectId}/roles/{userId}:
    patch:
      description: Project administrators only.
      operationId: changeRole
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ChangeRoleDto"
            examples:
              Minimal:
                value:
                  role: viewer
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RoleDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-43d30"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/version-conflict-28677"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Change a user's project role
      tags:
        - Roles
    delete:
      description: Takes effect immediately. Project administrators only.
      operationId: revokeRole
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-43d30"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/version-conflict-28677"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Revoke a user's project role
      tags:
        - Roles
  /v1/people:
    get:
      description: Returns the names that the identity provider reports, for display instead of email addresses. Unlike a user's `name`, they cannot be edited in Config Guardian.
      operationId: getPeople
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - name: ids
          required: true
          in: query
          description: A comma-separated list of up to 100 user IDs.
          schema:
            example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
            type: string
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PeopleDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get the display names of SSO users
      tags:
        - Users
  /v1/auth/login:
    post:
      description: Exchanges an email address and password for an access token and a refresh token. Failed attempts are rate limited per account, per IP address, and per combination of the two. To name your machine in the list of sessions, send its percent-encoded name in the header `X-Machine-Name`.
      operationId: login
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LoginDto"
            examples:
              Minimal:
                description: In `password`, enter your password.
                value:
                  email: admin@example.com
                  password: PASSWORD
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LoggedInDto"
        "400":
          $ref: "#/components/responses/malformed-json"
        "401":
          description: "`invalid-credentials`: Invalid email or password."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "403":
          $ref: "#/components/responses/forbidden"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      summary: Log in
      tags:
        - Authentication
  /v1/auth/refresh:
    post:
      description: Exchanges a refresh token for a new token pair. Each refresh token can be used once. Reusing one ends the session, because the token may have been stolen.
      operationId: refreshTokens
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RefreshTokenDto"
            examples:
              Minimal:
                description: In `refreshToken`, enter the one from your last login or refresh.
                value:
                  refreshToken: REFRESH_TOKEN
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TokenPairDto"
        "400":
          $ref: "#/components/responses/malformed-json"
        "401":
          description: "`unauthenticated`: Authentication required. `token-expired`: Token expired. `token-reused`: Refresh token reused."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      summary: Refresh tokens
      tags:
        - Authentication
  /v1/auth/logout:
    post:
      description: Ends the session that the refresh token belongs to. Succeeds even if the session has already ended.
      operationId: logout
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RefreshTokenDto"
            examples:
              Minimal:
                description: In `refreshToken`, enter the one from your last login or refresh.
                value:
                  refreshToken: REFRESH_TOKEN
      responses:
        "204":
          description: Done
        "400":
          $ref: "#/components/responses/malformed-json"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      summary: Log out
      tags:
        - Authentication
  /v1/auth/register:
    post:
      description: An alias for POST /v1/users. System administrators only.
      operationId: registerUser
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateUserDto"
            examples:
              Minimal:
                description: In `password`, enter a new password.
                value:
                  email: editor@example.com
                  password: NEW_PASSWORD
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/email-taken"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Create a user
      tags:
        - Authentication
  /v1/auth/sessions:
    get:
      description: Returns your active sessions.
      operationId: listSessions
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfSessionDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List your sessions
      tags:
        - Authentication
  /v1/auth/sessions/end:
    post:
      description: Ends one or all of your sessions. Requires your password unless you sign in with SSO. Succeeds even if the session has already ended.
      operationId: endSessions
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EndSessionsDto"
            examples:
              One session:
                description: In `currentPassword`, enter your password. In `sessionId`, enter an `id` from your list of sessions.
                value:
                  currentPassword: PASSWORD
                  sessionId: ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff
              All sessions:
                description: In `currentPassword`, enter your password.
                value:
                  currentPassword: PASSWORD
      responses:
        "204":
          description: Done
        "400":
          $ref: "#/components/responses/malformed-json"
        "401":
          $ref: "#/components/responses/unauthenticated-9ed99"
        "403":
          $ref: "#/components/responses/forbidden"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: End your sessions
      tags:
        - Authentication
  /v1/users:
    get:
      description: Use `q` to search by email address and name. With `deleted=true`, lists restorable deleted users instead. System administrators only.
      operationId: listUsers
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/sort"
        - name: deleted
          required: false
          in: query
          description: If true, lists only deleted users that can still be restored. Defaults to `false`.
          schema:
            type: boolean
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfUserDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List users
      tags:
        - Users
    post:
      description: System administrators only.
      operationId: createUser
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateUserDto"
            examples:
              Minimal:
                description: In `password`, enter a new password.
                value:
                  email: new.user@example.com
                  password: NEW_PASSWORD
      responses:
        "201":
          description: Created
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Location:
              $ref: "#/components/headers/Location"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/email-taken"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Create a user
      tags:
        - Users
  /v1/users/{userId}/restore:
    post:
      description: Restores a user within 24 hours of deletion, with their password and roles. Sessions and API tokens are not restored, so the user must log in again. To find restorable users, use `GET /v1/users?deleted=true`. System administrators only.
      operationId: restoreUser
      parameters:
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoreUserDto"
            examples:
              Minimal:
                value: {}
              With another email address:
                value:
                  email: restored@example.com
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/user-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          $ref: "#/components/responses/email-taken"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Restore a deleted user
      tags:
        - Users
  /v1/deleted-users:
    get:
      description: Fields such as `actorName` and `createdByName` are null for a deleted user. Look up the name by the ID next to them.
      operationId: getDeletedUsers
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - name: ids
          required: false
          in: query
          description: A comma-separated list of up to 100 user IDs. Required without `email`.
          schema:
            example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
            type: string
        - name: email
          required: false
          in: query
          description: Also return the deleted users who had this address. System administrators only, without an API token.
          schema:
            example: ada@example.com
            type: string
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeletedUserNamesDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get the names of deleted users
      tags:
        - Users
  /v1/deleted-users/{userId}:
    delete:
      description: Permanently removes the email address and any other remaining data of a deleted user, who can then no longer be restored. History keeps the user ID. If the user was created below cluster version 5, the audit record of the creation keeps the address. System administrators only.
      operationId: eraseUser
      parameters:
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/user-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Erase a deleted user
      tags:
        - Users
  /v1/projects/{projectId}/export:
    get:
      description: Returns all configs of the project with their schemas. The file is sorted and contains no IDs, versions or timestamps, so the same state always produces the same bytes, which suits GitOps. Requires the `viewer` role.
      operationId: exportConfigs
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-653ab"
        - name: prefix
          required: false
          in: query
          description: Only export keys that start with this prefix.
          schema:
            maxLength: 255
            example: database.
            type: string
        - name: format
          required: false
          in: query
          description: The file format. Defaults to `json`.
          schema:
            type: string
            enum:
              - json
              - yaml
      responses:
        "200":
          description: The export file, as of the log index in X-Config-Index.
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Content-Disposition:
              description: The suggested file name.
              schema:
                type: string
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                x-go-type: json.RawMessage
            application/yaml:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Export configs to a file
      tags:
        - Configs
  /v1/projects/{projectId}/import:
    post:
      description: 'Imports a JSON or YAML export file into the project. Configs that are not in the file are left unchanged. The whole file is validated first and then applied as a series of atomic changesets. Requires the `editor` role, or `admin` to create configs and schemas. New schemas are owned by the base project. A `$template` is a template only in a config with `"hasTemplates": true`, as an export writes it. A config with `expectedVersion`, such as the `previousVersion` of a dry run, replaces only that version. With null, it can only be created.'
      operationId: importConfigs
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/note"
        - $ref: "#/components/parameters/emergency"
        - $ref: "#/components/parameters/confirm"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - name: dryRun
          required: false
          in: query
          description: If true, returns the diff and any errors without applying the changes. Defaults to `false`.
          schema:
            type: boolean
        - name: onConflict
          required: false
          in: query
          description: How to handle a config that already exists with different content or a different schema. `fail` imports nothing and lists the conflicts. `skip` keeps the existing config. `replace` overwrites it. Defaults to `fail`.
          schema:
            type: string
            enum:
              - fail
              - skip
              - replace
        - name: request
          required: false
          in: query
          description: If true, opens change requests instead of applying the changes. All schemas must already exist, because a change request cannot create them. Defaults to `false`.
          schema:
            type: boolean
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: true
              x-go-type: json.RawMessage
          application/yaml:
            schema:
              type: string
              format: binary
            examples:
              Minimal:
                value: |
                  format: 1
                  schemas:
                    limits:
                      type: object
                  configs:
                    limits:
                      schema: limits
                      content:
                        maxItems: 50
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportDto"
        "400":
          description: "`validation-failed`: Validation failed. `malformed-file`: Malformed file. `malformed-json`: Malformed JSON."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden-ed677"
        "404":
          $ref: "#/components/responses/project-not-found-a0fcf"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`import-differs`: Import conflicts with existing data. `stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-emergencies`: Too many unacknowledged emergency changes. `schema-id-taken`: Schema $id already in use. `state-too-large`: Memory budget exceeded. `too-many-secrets`: Secret limit reached. `request-not-ready`: Change request cannot be published. `key-taken`: Config key already exists. `version-conflict`: Version conflict. `risky-change`: Risky change."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          description: "`value-not-representable`: Value not representable. `schema-invalid`: Invalid schema. `content-invalid`: Content does not match its schema. `validation-cut-off`: Validation limit exceeded. `idempotency-mismatch`: Idempotency-Key reused."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-19990"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Import configs from a file
      tags:
        - Configs
  /v1/compare:
    get:
      description: Returns the differences for each config, sorted by key. Requires a role in both projects.
      operationId: compareConfigs
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - name: left
          required: true
          in: query
          description: "The left side of the comparison: a project or environment ID, optionally followed by `@` and a point in time (RFC 3339)."
          schema:
            example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90@2026-01-31T12:00:00Z
            type: string
        - name: right
          required: true
          in: query
          description: "The right side of the comparison: a project or environment ID, optionally followed by `@` and a point in time (RFC 3339)."
          schema:
            example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
            type: string
        - name: differing
          required: false
          in: query
          description: Only return configs that differ. Defaults to `false`.
          schema:
            type: boolean
        - name: markRemoved
          required: false
          in: query
          description: Returns a config whose version was pruned or erased with `contentRemoved`. By default, such a config fails the request with `version-gone`. Defaults to `false`.
          schema:
            type: boolean
        - name: key
          required: false
          in: query
          description: Only return the config with this key.
          schema:
            example: flags
            type: string
        - name: fields
          required: false
          in: query
          description: Returns `fields` instead of `changes`. Not for points in time.
          schema:
            type: boolean
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfComparedConfigDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "410":
          $ref: "#/components/responses/version-gone"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Compare projects, environments or points in time
      tags:
        - Configs
  /v1/replacements:
    post:
      description: Searches the projects where you have a role and returns the resulting changes without applying them. Submit them as a changeset or a change request. Substrings are replaced in string values. A number is replaced only if it matches exactly and the replacement is also a number. Keys, field names, secret references and the placeholders of templates are not changed, and neither is a match inside text that already equals the replacement.
      operationId: proposeReplacement
      parameters:
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReplaceDto"
            examples:
              Minimal:
                value:
                  find: db.internal
                  replace: db2.internal
              Parts of words in one project:
                description: In `projectIds`, enter a project's `id`.
                value:
                  find: blue
                  replace: green
                  whole: false
                  projectIds:
                    - PROJECT_ID
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProposedReplacementDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Preview a find-and-replace across configs
      tags:
        - Changesets
  /v1/projects/{projectId}/values:
    get:
      description: Returns a row for each config, in natural order, with a column for the base project and each environment in which you have a role. A key that equals `q` comes first. Secrets are not resolved.
      operationId: listValues
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - name: environments
          required: false
          in: query
          description: The columns to return and compare, as comma-separated IDs of the base project and its environments. Defaults to all in which you have a role.
          schema:
            maxLength: 2000
            type: string
        - name: differing
          required: false
          in: query
          description: Only return configs and fields that differ. Defaults to `false`.
          schema:
            type: boolean
        - name: q
          required: false
          in: query
          description: Only return configs whose key or content contains this text in any environment. Case-insensitive.
          schema:
            maxLength: 200
            type: string
        - name: prefix
          required: false
          in: query
          description: Only return keys that start with this prefix.
          schema:
            maxLength: 255
            type: string
        - name: key
          required: false
          in: query
          description: Only return this config. Takes precedence over `q` and `prefix`.
          schema:
            maxLength: 255
            type: string
        - name: collapsed
          required: false
          in: query
          description: Only return the first config of these folders, given as comma-separated prefixes.
          schema:
            maxLength: 4000
            type: string
        - name: collapseAbove
          required: false
          in: query
          description: Also collapse all folders with more configs than this.
          schema:
            minimum: 0
            type: integer
            format: int64
        - name: expanded
          required: false
          in: query
          description: Comma-separated exceptions from `collapseAbove`.
          schema:
            maxLength: 4000
            type: string
        - name: fields
          required: false
          in: query
          description: The maximum number of fields per config. Defaults to `12`.
          schema:
            minimum: 1
            maximum: 500
            type: integer
            format: int64
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ValueTableDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List values by environment
      tags:
        - Configs
  /v1/projects/{projectId}/values/revision:
    get:
      description: Returns the `revision` and columns that a list of values would have now. Poll it to follow all environments.
      operationId: getValuesRevision
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ValuesRevisionDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Check whether values have changed
      tags:
        - Configs
  /v1/activity:
    get:
      description: Returns config changes and changesets, newest first, from the projects and environments where you have a role. Each entry includes the author, approvers, time, note, and the old and new values.
      operationId: listActivity
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - name: projectId
          required: false
          in: query
          description: Only return changes in this project and in its environments where you have a role.
          schema:
            example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
            type: string
        - name: since
          required: false
          in: query
          description: Only return changes made at or after this time (RFC 3339).
          schema:
            format: date-time
            example: 2026-01-31T12:00:00Z
            type: string
        - name: until
          required: false
          in: query
          description: Only return changes made at or before this time (RFC 3339).
          schema:
            format: date-time
            example: 2026-01-31T13:00:00Z
            type: string
        - name: environment
          required: false
          in: query
          description: Only return changes in environments with this name.
          schema:
            example: staging
            type: string
        - name: production
          required: false
          in: query
          description: Only return changes in production environments. Their names contain `prod`, `prd` or `live`, other than in words such as `preprod`, `non-prod`, `product` and `delivery`. Defaults to `false`.
          schema:
            type: boolean
        - name: key
          required: false
          in: query
          description: Only return changes to configs with this key. With `index`, `health` also covers only that config.
          schema:
            example: checkout
            type: string
        - name: actorId
          required: false
          in: query
          description: Only return changes made by this user.
          schema:
            example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
            type: string
        - name: rollouts
          required: false
          in: query
          description: Adds `activeRollouts` and `rolloutEvents`. A page then also ends after `limit` events. Defaults to `false`.
          schema:
            type: boolean
        - name: index
          required: false
          in: query
          description: Only return the change with this log index.
          schema:
            minimum: 1
            type: integer
            format: int64
        - name: worse
          required: false
          in: query
          description: Only return the suspects of failures that are still watched and have not recovered. For a failure without suspects, returns the less likely changes, whose apps have `unexplainedFailure`. Defaults to `false`.
          schema:
            type: boolean
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfActivityDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List recent changes
      tags:
        - Changesets
  /v1/overview:
    get:
      description: Returns the projects and environments that you can read, with their protection and the services that are connected to any node. An environment is a separate item only if you cannot read its base project.
      operationId: getOverview
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/sort"
        - $ref: "#/components/parameters/ids"
        - name: grouped
          required: false
          in: query
          description: Returns `section` and `team`, and sorts by them and then by name, instead of by `sort`. Defaults to `false`.
          schema:
            type: boolean
        - name: waitingLinks
          required: false
          in: query
          description: Returns `waitingLinks`. Defaults to `false`.
          schema:
            type: boolean
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OverviewDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List projects with their environments and connected services
      tags:
        - Projects
  /v1/access-review:
    get:
      description: Returns each project and environment in ID order, with the users, SSO groups, API tokens and API keys that reach its configs, and the path of each. For system administrators and audit tokens.
      operationId: getAccessReview
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - name: production
          required: false
          in: query
          description: Only return production environments. Defaults to `false`.
          schema:
            type: boolean
        - name: project
          required: false
          in: query
          description: Only return the project with this name or ID and its environments, or this `PROJECT/ENVIRONMENT`.
          schema:
            example: checkout/production
            type: string
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfProjectAccessDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List who can read or change each project
      tags:
        - Audit
  /v1/users/{userId}/leftovers:
    get:
      description: Returns the API keys and webhooks that the user created, which keep working without them, and the lists of approvers that depend on them. Also works for a deleted user. System administrators only.
      operationId: getUserLeftovers
      parameters:
        - $ref: "#/components/parameters/userId"
        - name: teamId
          required: false
          in: query
          description: Only cover the projects and environments in which this team has a role.
          schema:
            example: 5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41
            type: string
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LeftoversDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          description: "`user-not-found`: User not found. `team-not-found`: Team not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List what a user leaves behind
      tags:
        - Users
  /v1/projects/{projectId}/roles/{userId}/leftovers:
    get:
      description: Like `getUserLeftovers`, for the project and those of its environments in which you have the `admin` role.
      operationId: getMemberLeftovers
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LeftoversDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List what a member leaves behind in a project
      tags:
        - Roles
  /v1/activity/{index}/undo:
    post:
      description: "Returns the changes that would undo this one, without applying them. Submit them, with `reverts`, as a changeset or a change request. Values that were modified later stay as they are, and are listed in `leftAlone`. Returns 409 if the config that `after` names is no longer part of the undo: start again at the first page. Requires a role in an affected project."
      operationId: proposeUndo
      parameters:
        - name: index
          required: true
          in: path
          schema:
            type: integer
            format: int64
          description: The log index of a change.
          example: 42
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ProposeUndoDto"
            examples:
              Minimal:
                value: {}
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProposedUndoDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/changeset-not-found"
        "409":
          description: "`version-conflict`: Version conflict. `config-linked`: Config is linked."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "410":
          $ref: "#/components/responses/version-gone"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Preview the undo of a change
      tags:
        - Changesets
  /v1/projects/{projectId}/restorations:
    post:
      description: Returns the changes that would restore the project to an earlier point in time, or to the last good values of its worse apps, without applying them. Submit them as a changeset or a change request. Configs created since then would be deleted, and deleted configs would be recreated. Requires the `viewer` role.
      operationId: proposeRestoration
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoreDto"
            examples:
              To a point in time:
                description: In `at`, enter a time at which the project existed.
                value:
                  at: 2026-01-31T12:00:00Z
              One config, to just after a change:
                description: In `index`, enter the log index of a change.
                value:
                  index: 1234567890
                  keys:
                    - database.primary
              To the last good values of the worse apps:
                value:
                  lastGood: true
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestorationDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found-9135e"
        "408":
          $ref: "#/components/responses/request-timeout"
        "410":
          $ref: "#/components/responses/version-gone"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Preview a restore
      tags:
        - Changesets
  /v1/watch/applied:
    post:
      description: Records the log index that an instance has applied, for the instance list. SDKs call this after each change. The body can have 32 KiB. A goodbye, or a report with `unreadKeys` or `service`, does not count against the rate limit. Send the API key in the X-API-Key header.
      operationId: reportApplied
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AppliedDto"
            examples:
              Minimal:
                description: In `client`, enter the stream's X-Config-Client header. In `index`, enter the log index of a change.
                value:
                  app: shop
                  instance: shop-1
                  client: CLIENT_ID
                  index: 1234567890
              Shutting down:
                description: In `client`, enter the stream's X-Config-Client header. In `index`, enter the log index of a change.
                value:
                  app: shop
                  instance: shop-1
                  client: CLIENT_ID
                  index: 1234567890
                  leaving: true
      responses:
        "204":
          description: Recorded
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/invalid-api-key"
        "408":
          $ref: "#/components/responses/request-timeout"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable-7af60"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
      security:
        - apiKey: []
      summary: Report applied changes
      tags:
        - Read
  /v1/projects/{projectId}/instances:
    get:
      description: Returns the instances that are connected to any node, with the log index that each has reported as applied. Clients that do not identify themselves are not listed. Available to all project members.
      operationId: listInstances
      parameters:
        - $ref: "#/components/parameters/projectId"
        - name: key
          required: false
          in: query
          description: Omit the instances that are known not to watch this config.
          schema:
            type: string
        - name: consumers
          required: false
          in: query
          description: If true, the items include the instances of other projects that watch linked copies. With `key`, they always do. Defaults to `false`.
          schema:
            type: string
            enum:
              - "true"
              - "false"
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/InstancesDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List instances
      tags:
        - Projects
  /v1/projects/{projectId}/api-key/regenerate:
    post:
      description: The old key stays valid for `gracePeriodSeconds`. With the default of 0, all previous default keys are revoked immediately, which is the risk `key-in-use` if one was used within the last hour. Named keys stay valid. Requires the `admin` role.
      operationId: regenerateApiKey
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RegenerateApiKeyDto"
            examples:
              Keep the old key for an hour:
                value:
                  gracePeriodSeconds: 3600
              Revoke the old key now:
                value: {}
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RegeneratedApiKeyDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`version-conflict`: Version conflict. `risky-change`: Risky change."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "412":
          $ref: "#/components/responses/version-conflict"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Regenerate the default API key of a project
      tags:
        - Projects
  /v1/projects/{projectId}/api-keys/{keyName}:
    delete:
      description: The key stops working immediately, and its streams close. This is the risk `key-in-use` if it was used within the last hour. Requires the `admin` role.
      operationId: revokeApiKey
      parameters:
        - $ref: "#/components/parameters/projectId"
        - name: keyName
          required: true
          in: path
          schema:
            type: string
          description: The name of the API key.
          example: orders
        - $ref: "#/components/parameters/strict"
        - $ref: "#/components/parameters/accept"
        - $ref: "#/components/parameters/Idempotency-Key"
      responses:
        "204":
          description: Done
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          description: "`project-not-found`: Project not found. `api-key-not-found`: API key not found."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`risky-change`: Risky change."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Revoke a named API key
      tags:
        - Projects
  /v1/projects/{projectId}/restore:
    post:
      description: Restores a project within 24 hours of deletion, including its API keys and the environments that were deleted with it. Use `GET /v1/projects?deleted=true` to list restorable projects. Available to system administrators. An environment can also be restored by the user who deleted it, if they are an admin of its base project.
      operationId: restoreProject
      parameters:
        - $ref: "#/components/parameters/projectId"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoreProjectDto"
            examples:
              Minimal:
                value: {}
              With another name:
                value:
                  name: shop-restored
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProjectDto"
        "400":
          $ref: "#/components/responses/validation-failed"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`name-taken`: Name already in use. `too-many-environments`: Too many environments."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          $ref: "#/components/responses/value-not-representable"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
        "504":
          $ref: "#/components/responses/outcome-unknown"
      security:
        - bearer: []
      summary: Restore a deleted project
      tags:
        - Projects
  /v1/audit:
    get:
      description: Returns one record per command, including rejected commands, newest first. System administrators and audit tokens can read all records. Project administrators can read the records of the project given in `projectId`.
      operationId: listAuditRecords
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - name: projectId
          required: false
          in: query
          description: Filter by project. Required for project administrators.
          schema:
            type: string
        - name: include
          required: false
          in: query
          description: Also return records from the environments of `projectId` whose audit log you can read.
          schema:
            type: string
            enum:
              - environments
        - name: configKey
          required: false
          in: query
          description: Filter by config key. Includes changes made through a changeset, promotion or import, and rejected commands that targeted only this config. Requires `projectId` or `project`.
          schema:
            maxLength: 255
            example: database.primary
            type: string
        - name: actorId
          required: false
          in: query
          description: Filter by user ID or email address. Includes the user's sign-ins and sign-outs.
          schema:
            type: string
        - name: command
          required: false
          in: query
          description: "Filter by command: a type and version (`config.update@1`), a type (`config.update`), or a prefix (`config`)."
          schema:
            example: config.update
            type: string
        - name: since
          required: false
          in: query
          description: Return records created at or after this time (RFC 3339).
          schema:
            format: date-time
            type: string
        - name: until
          required: false
          in: query
          description: Return records created at or before this time (RFC 3339).
          schema:
            format: date-time
            type: string
        - name: project
          required: false
          in: query
          description: Filter by the name or ID of a project with its environments, or by `PROJECT/ENVIRONMENT`. Also finds deleted ones. Cannot be combined with `projectId`.
          schema:
            example: checkout/production
            type: string
        - name: production
          required: false
          in: query
          description: "Only return the records of environments that are or were productions, and the records that can change who reaches them: those of users, teams and API tokens, and of access to their base projects and linked projects. For system administrators and audit tokens. Cannot be combined with `projectId`. Defaults to `false`."
          schema:
            type: boolean
        - name: category
          required: false
          in: query
          description: Filter by a category of commands.
          schema:
            type: string
            enum:
              - config
              - changeset
              - request
              - rollout
              - secret
              - schema
              - share
              - project
              - environment
              - protection
              - api-key
              - role
              - team-role
              - delegation
              - webhook
              - user
              - team
              - session
              - token
              - cluster
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfAuditDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "404":
          $ref: "#/components/responses/project-not-found"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: List audit records
      tags:
        - Audit
  /v1/audit/verify:
    get:
      description: Recomputes the hash chain from the first record and compares the result with the head in the replicated state. This detects modified, inserted and deleted rows in the database of the node that handles the request. REQUEST_TIMEOUT does not limit how long verification takes. For system administrators and audit tokens.
      operationId: verifyAudit
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditVerificationDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Verify the audit log
      tags:
        - Audit
  /v1/cluster/mirror:
    get:
      description: Returns the status of the Redis mirror as seen by the responding node. System administrators only.
      operationId: getMirror
      parameters:
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MirrorDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Get the Redis mirror status
      tags:
        - Cluster
  /v1/cluster/mirror/rebuild:
    post:
      description: Rewrites all configs to Redis in the background, on the responding node. All values stay available during the rebuild. System administrators only.
      operationId: rebuildMirror
      parameters:
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            X-Config-Age:
              $ref: "#/components/headers/X-Config-Age"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MirrorDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "409":
          description: "`mirror-off`: Redis mirror disabled."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Rebuild the Redis mirror
      tags:
        - Cluster
  /v1/cluster/backup:
    get:
      description: Contains users, projects, schemas, configs with their full history, and the audit log, as of X-Config-Index. Cluster membership is not included. Any node can take a backup, one at a time. Requires a system administrator's session or backup token. With `consistency=local`, a node that cannot write to its database returns what the database holds, which may lack the latest writes.
      operationId: takeBackup
      parameters:
        - $ref: "#/components/parameters/consistency-d8d2e"
        - $ref: "#/components/parameters/maxStaleness"
        - $ref: "#/components/parameters/minIndex-22386"
      responses:
        "200":
          description: Gzipped JSON Lines. The last line holds a checksum and is missing if the download was interrupted.
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
            Content-Disposition:
              description: A suggested file name.
              schema:
                type: string
            X-State-Hash:
              description: The state hash of the backup. A restore returns the same hash.
              schema:
                type: string
          content:
            application/gzip:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader"
      security:
        - bearer: []
      summary: Take a backup
      tags:
        - Cluster
  /v1/cluster/restore:
    post:
      description: Restores into a new, empty single-node cluster. The whole backup is verified before anything changes, and the node then briefly returns 503. Users and passwords are replaced by those in the backup. Requires a system administrator.
      operationId: restoreBackup
      parameters:
        - name: withoutSecrets
          required: false
          in: query
          description: Restore even if this node lacks keys that the backup needs. Those secrets stay encrypted. Defaults to `false`.
          schema:
            type: boolean
        - name: replacesCluster
          required: false
          in: query
          description: Nodes of the backup's cluster stop serving when they reach the new cluster. Omit it for a drill. Not available with `CONSENSUS=database`. Defaults to `false`.
          schema:
            type: boolean
      requestBody:
        required: true
        content:
          application/gzip:
            schema:
              type: string
              format: binary
      responses:
        "200":
          description: OK
          headers:
            X-Config-Index:
              $ref: "#/components/headers/X-Config-Index"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoredDto"
        "400":
          $ref: "#/components/responses/validation-failed-81c09"
        "401":
          $ref: "#/components/responses/unauthenticated"
        "403":
          $ref: "#/components/responses/forbidden"
        "408":
          $ref: "#/components/responses/request-timeout"
        "409":
          description: "`cluster-not-empty`: Cluster not empty. `state-too-large`: Memory budget exceeded."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "413":
          $ref: "#/components/responses/payload-too-large"
        "415":
          $ref: "#/components/responses/unsupported-media-type"
        "422":
          description: "`backup-invalid`: Invalid backup. `backup-keys-missing`: Backup needs other encryption keys."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/ProblemDto"
        "429":
          $ref: "#/components/responses/rate-limited"
        "500":
          $ref: "#/components/responses/internal-error"
        "503":
          $ref: "#/components/responses/no-leader-e9c6f"
      security:
        - bearer: []
      summary: Restore a backup
      tags:
        - Cluster
  /metrics:
    get:
      description: Returns this node's metrics in the Prometheus text format.
      operationId: getMetrics
      parameters: []
      responses:
        "200":
          description: OK
          content:
            text/plain:
              schema:
                type: string
      summary: Get metrics
      tags:
        - Operations
info:
  title: Config Guardian
  description: |-
    A configuration service in which every change is validated against a JSON Schema, versioned and audited.

    Errors are RFC 9457 problem documents whose `type` links to a page that says what to do ([full list](./problems)).
    A write that is probably a mistake returns 409 `risky-change` with its `warnings`, unless `accept=CODE,CODE` lists its risks.
    To generate a client, use [openapi.json](./openapi.json).
  version: 0.10.0
  contact: {}
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0
tags:
  - name: API tokens
    description: API tokens let automation act on behalf of a user without logging in.
  - name: Audit
    description: The hash-chained audit log of every applied command.
  - name: Authentication
    description: Log in, refresh tokens and log out.
  - name: Changesets
    description: Change multiple configs atomically, and revert them with one request.
  - name: Cluster
    description: Cluster membership, leadership and backups.
  - name: Configs
    description: Create, validate, compare and roll back versioned configs.
  - name: Environments
    description: Stages such as staging and production, which receive configs from a base project through promotion.
  - name: Operations
    description: Health probes, metrics and the problem catalogue.
  - name: Projects
    description: A project is a set of configs with its own API keys and roles.
  - name: Read
    description: The read API for services, authenticated with an API key.
  - name: Requests
    description: "Change requests: changes that need approval, are scheduled, or are temporary."
  - name: Retention
    description: Pruning and erasing the contents of old versions.
  - name: Roles
    description: Roles define what a user can do in a project.
  - name: Rollouts
    description: Staged rollouts that halt themselves, and the safeguards of a project.
  - name: Schemas
    description: JSON Schemas that configs are validated against.
  - name: Secrets
    description: Encrypted values that configs reference and only services can read.
  - name: Shared configs
    description: Share a config with other projects, which link it as a read-only copy.
  - name: Teams
    description: A team is a named set of users. It can have roles in projects, and be an approver.
  - name: Users
    description: Manage the users of the admin API and the console.
  - name: Webhooks
    description: Notify other systems of changes, in the Standard Webhooks format.
servers:
  - url: /
components:
  securitySchemes:
    bearer:
      scheme: bearer
      bearerFormat: JWT
      type: http
      description: The accessToken from POST /v1/auth/login, or an API token (cgt_...).
    apiKey:
      type: apiKey
      in: header
      name: X-API-Key
      description: A project's API key, for the read API.
    apiKeyAsPassword:
      type: http
      scheme: basic
      description: Any user name, and a project's API key as the password.
  schemas:
    ProblemTypeDto:
      type: object
      properties:
        type:
          type: string
          format: uri-reference
          example: /problems/config-not-found
        code:
          type: string
          example: config-not-found
        status:
          type: integer
          example: 404
          format: int64
        title:
          type: string
          example: Config not found
        explanation:
          type: string
          description: When the problem occurs and what to do about it.
      required:
        - type
        - code
        - status
        - title
        - explanation
    ProblemCatalogueDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ProblemTypeDto"
      required:
        - items
    InputErrorDto:
      type: object
      properties:
        pointer:
          type: string
          description: A JSON Pointer into the request body.
          example: /content/port
        parameter:
          type: string
          description: The name of the query or path parameter.
        header:
          type: string
          description: The name of the header.
        keyword:
          type: string
          description: The validation rule or JSON Schema keyword that failed.
          example: type
        message:
          type: string
          example: must be integer
        missing:
          type: string
          description: "The name of the item missing at `pointer`: a field that the schema requires, or a secret that the content references."
        types:
          description: The types that the schema accepts at `pointer`, if the value has the wrong type.
          type: array
          items:
            type: string
        pattern:
          type: string
          description: The schema pattern that the value does not match. Omitted if longer than 200 characters.
        currentVersion:
          type: integer
          description: The config's current version, if a changeset expected a different one.
          format: int64
        cause:
          type: string
          description: "For errors of rollouts and safeguards: `message` without the advice on what to do."
        rolloutId:
          type: string
          description: "For `rollout-running`: the ID of the change request whose rollout blocks the write."
      required:
        - message
    WarningDto:
      type: object
      properties:
        code:
          type: string
          example: secret-replaced
          description: One of `config-emptied`, `config-shrunk`, `deletes-followed-config`, `plain-password`, `secret-replaced`, `secret-shared`, `reference-unresolved`, `placeholder-unresolved`, `cipher-unresolved`, `boolean-becomes-flag`, `flag-malformed`, `flag-id-whitespace`, `halted-change-repeated`, `rollout-interrupted`, `expiry-changed`, `temporary-value-restored`, `secret-rotated-since`, `rollback-reversed`, `undo-incomplete`, `promotion-incomplete`, `promotion-outdated`, `import-incomplete`, `replaced-text-returns`, `key-in-use`, `not-checked`, `rotation-halted`, `restarts-stopped`, `expiry-ended`, `field-misspelled`, `spring-property-duplicated`. Later releases may add codes.
        level:
          type: string
          enum:
            - risk
            - hint
          example: risk
          description: A risk refuses a write unless the request accepts it. A hint never does.
        projectId:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        key:
          type: string
          example: db
          description: The config. Omitted for the rotation of a secret.
        pointer:
          type: string
          example: /password
          description: A JSON Pointer into the config's content.
        secret:
          type: string
          example: db-password
          description: The name of the secret in use that is affected.
        requestId:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The other change request that is involved, such as the halted one.
        message:
          type: string
          example: This change replaces the secret db-password in db#/password with plain text.
      required:
        - code
        - level
        - projectId
        - message
    ProblemDto:
      type: object
      properties:
        type:
          type: string
          format: uri-reference
          example: /problems/config-not-found
        title:
          type: string
          example: Config not found
        status:
          type: integer
          example: 404
          format: int64
        detail:
          type: string
        instance:
          type: string
          format: uri-reference
          example: /v1/projects/p1/configs/app
        code:
          type: string
          example: config-not-found
        requestId:
          type: string
          description: The X-Request-Id of this response.
        errors:
          type: array
          items:
            $ref: "#/components/schemas/InputErrorDto"
        currentVersion:
          type: integer
          description: The current version, for a `version-conflict` on a config or schema. Other resources have no version.
          format: int64
        breaks:
          type: array
          items:
            type: object
            additionalProperties: true
          description: "For `schema-breaks-configs`: the configs that would become invalid."
        hidden:
          type: integer
          description: "For `schema-breaks-configs`: the number of other configs that may become invalid, but whose values you are not allowed to see."
          format: int64
        changesets:
          description: "If the request was split into several changesets: the IDs of those already applied. Repeat the request to resume."
          type: array
          items:
            type: string
        warnings:
          description: "For `risky-change`: the likely mistakes, with risks first and at most 20 of each code. Omitted if there are none."
          type: array
          items:
            $ref: "#/components/schemas/WarningDto"
      required:
        - type
        - title
        - status
        - detail
        - instance
        - code
        - requestId
    LiveDto:
      type: object
      properties:
        status:
          type: string
          enum:
            - ok
      required:
        - status
    CheckDto:
      type: object
      properties:
        status:
          type: string
          enum:
            - ok
            - unavailable
        detail:
          type: string
          example: PostgreSQL is reachable.
      required:
        - status
        - detail
    ChecksDto:
      type: object
      properties:
        database:
          description: "This node's PostgreSQL is reachable. With `CONSENSUS=database`: the shared database has confirmed the state within the last 10 s."
          allOf:
            - $ref: "#/components/schemas/CheckDto"
        raft:
          description: "The node is in contact with its cluster. With `CONSENSUS=raft`: a leader is known. With `CONSENSUS=database`, replicas coordinate through PostgreSQL, so this check fails together with `database`; it does not require a leader, which only runs background tasks."
          allOf:
            - $ref: "#/components/schemas/CheckDto"
        applied:
          description: The node has applied everything committed before it started, and is at most 10 s behind the leader.
          allOf:
            - $ref: "#/components/schemas/CheckDto"
        encryption:
          description: The node can decrypt every stored value, and its `SECRETS_KEYS` agree with the other nodes. A failure makes it unready only if other nodes have the right keys.
          allOf:
            - $ref: "#/components/schemas/CheckDto"
        redis:
          description: Redis is reachable. Present only with REDIS_URL, and does not affect readiness.
          allOf:
            - $ref: "#/components/schemas/CheckDto"
      required:
        - database
        - raft
        - applied
        - encryption
    ReadinessDto:
      type: object
      properties:
        status:
          type: string
          enum:
            - ok
            - unavailable
        clusterId:
          type: string
          example: 1b4e28ba-2fa1-4d3b-a3f5-ef19b5a7633b
          description: Equal on all nodes of a cluster. Absent until the node has opened its log.
        clusterVersion:
          type: integer
          example: 10
          description: The feature level that all members support. Absent until the node has loaded its state.
          format: int64
        checks:
          $ref: "#/components/schemas/ChecksDto"
      required:
        - status
        - checks
    ReadConfigDto:
      type: object
      properties:
        key:
          type: string
          example: app.settings
        version:
          type: integer
          example: 3
          format: int64
        hasSecrets:
          type: boolean
          description: True if the content includes secrets. Returned only in `items` and in the events of a watch.
        content:
          description: Any JSON value, exactly as it was accepted.
          example:
            port: 8080
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
      required:
        - key
        - version
        - content
    ReadSnapshotDto:
      type: object
      properties:
        index:
          type: integer
          example: 42
          description: The log index of the latest change in the project. The items reflect all changes up to this index.
          format: int64
        unavailable:
          description: "The keys of configs that exist but are missing from `items`, because the node cannot decrypt their secrets. Returned only with `X-Config-Partial: true`."
          type: array
          items:
            type: string
        items:
          description: The configs of the project, sorted by key.
          type: array
          items:
            $ref: "#/components/schemas/ReadConfigDto"
      required:
        - index
        - items
    SpringPropertySourceDto:
      type: object
      properties:
        name:
          type: string
          description: The config key.
          example: orders-docker
        source:
          type: object
          additionalProperties: true
          description: The values by their flat names. Placeholders are not resolved.
          example:
            server.port: 8080
            hosts[0]: db
      required:
        - name
        - source
    SpringEnvironmentDto:
      type: object
      properties:
        name:
          type: string
          example: orders
        profiles:
          description: One entry with the requested profiles.
          example:
            - docker,mysql
          type: array
          items:
            type: string
        label:
          type: string
          nullable: true
          example: main
        version:
          type: string
          description: An opaque ID that changes when one of the sources changes.
        state:
          type: string
          description: Always empty.
        propertySources:
          description: The first source that has a property wins.
          type: array
          items:
            $ref: "#/components/schemas/SpringPropertySourceDto"
      required:
        - name
        - profiles
        - label
        - version
        - state
        - propertySources
    ChangeEventDto:
      type: object
      properties:
        key:
          type: string
          example: app.settings
        version:
          type: integer
          example: 3
          format: int64
        content:
          description: The new content. Omitted for a deletion.
          example:
            port: 8080
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        deleted:
          type: boolean
          description: True for a deletion, and otherwise omitted.
      required:
        - key
        - version
    OfferedCutDto:
      type: object
      properties:
        app:
          type: string
        cut:
          type: integer
          format: int64
          description: The highest rank that uses the candidates.
        reportCut:
          type: integer
          format: int64
          nullable: true
          description: Instances above this rank report only a rejection.
      required:
        - app
        - cut
        - reportCut
    CounterPeriodsDto:
      type: object
      properties:
        warmUpMs:
          type: integer
          format: int64
        beforeMs:
          type: integer
          format: int64
      required:
        - warmUpMs
        - beforeMs
    OfferedCandidateDto:
      type: object
      properties:
        key:
          type: string
          example: app.settings
        content:
          description: Any JSON value, exactly as it was accepted.
          example:
            port: 8080
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
      required:
        - key
        - content
    OfferedRolloutDto:
      type: object
      properties:
        id:
          type: string
          description: Send this as `rollout` in health reports.
        attempt:
          type: integer
          format: int64
          description: Send this as `attempt` in health reports.
        everyone:
          type: boolean
          description: Whether every instance uses the candidates, regardless of `cuts`.
        cuts:
          type: array
          items:
            $ref: "#/components/schemas/OfferedCutDto"
        reportMs:
          type: integer
          format: int64
          description: The interval between health reports.
        counters:
          description: The periods for `counters` in health reports.
          allOf:
            - $ref: "#/components/schemas/CounterPeriodsDto"
        halted:
          type: boolean
          description: True after a halt, while the instance should report its recovery.
        candidates:
          description: The values to try. Empty for a control.
          type: array
          items:
            $ref: "#/components/schemas/OfferedCandidateDto"
      required:
        - id
        - attempt
        - everyone
        - cuts
        - reportMs
        - counters
        - candidates
    CandidatesEventDto:
      type: object
      properties:
        index:
          type: integer
          format: int64
          description: The log index that the node had applied.
        rollouts:
          description: Replaces the rollouts of the previous event.
          type: array
          items:
            $ref: "#/components/schemas/OfferedRolloutDto"
      required:
        - index
        - rollouts
    OfferedChangeDto:
      type: object
      properties:
        index:
          type: integer
          format: int64
          description: Send this as `change` with the counters.
        ageMs:
          type: integer
          format: int64
          description: The time since the change. The period `recent` ends there.
      required:
        - index
        - ageMs
    WindowPeriodsDto:
      type: object
      properties:
        warmUpMs:
          type: integer
          format: int64
        beforeMs:
          type: integer
          format: int64
        recentMs:
          type: integer
          format: int64
      required:
        - warmUpMs
        - beforeMs
        - recentMs
    OfferedWindowDto:
      type: object
      properties:
        id:
          type: integer
          format: int64
          description: Send this as `window` with the counters. With 0, the node only checks which signals the client counts.
        ageMs:
          type: integer
          format: int64
          description: The time since the split between `before` and `since`.
        change:
          $ref: "#/components/schemas/OfferedChangeDto"
        keys:
          description: The changed configs that this stream watches.
          type: array
          items:
            type: string
        reportMs:
          type: integer
          format: int64
          description: The interval between reports.
        counters:
          $ref: "#/components/schemas/WindowPeriodsDto"
      required:
        - id
        - ageMs
        - change
        - keys
        - reportMs
        - counters
    HealthEventDto:
      type: object
      properties:
        window:
          nullable: true
          description: Null if there is nothing to report.
          allOf:
            - $ref: "#/components/schemas/OfferedWindowDto"
        acceptsUnreadKeys:
          type: boolean
          description: "Always true: reports may have `unreadKeys`, `startupKeys` and `baseline`."
        acceptsTurns:
          type: boolean
          description: "Always true: instances can ask for turns to restart."
      required:
        - window
    ConfigSourceDto:
      type: object
      properties:
        projectId:
          type: string
          example: 9b2f6c1d-3e4a-4b7c-8d5e-2f1a0c9e7b64
        projectName:
          type: string
          nullable: true
          example: platform
          description: The name of the project or, for an environment, of its base project. Null if it was deleted.
        environment:
          type: string
          nullable: true
          example: production
          description: The name of the environment. Null for a base project, or if it was deleted.
        version:
          type: integer
          minimum: 1
          example: 7
          description: The version in the owner's project.
          format: int64
      required:
        - projectId
        - projectName
        - environment
        - version
    ConfigItemDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
        schemaName:
          type: string
          nullable: true
          example: database
          description: The current name of the schema, or null if it has been deleted.
        schemaVersion:
          type: integer
          minimum: 1
          example: 1
          description: The schema version that the content was validated against when it was last written.
          format: int64
        version:
          type: integer
          minimum: 1
          example: 3
          description: Incremented on every change. A recreated key continues its numbering.
          format: int64
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        updatedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        hasTemplates:
          type: boolean
          example: true
          description: 'Present if each `{"$template": "..."}` in this version is a template, which services get as a string with its secrets filled in. Otherwise such a value is plain data.'
        source:
          description: Present for a read-only copy of a shared config. Names the project that owns the config.
          allOf:
            - $ref: "#/components/schemas/ConfigSourceDto"
        content:
          description: Any JSON value. Stored and returned in canonical form.
          example:
            host: db.internal
            port: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        permanentContent:
          description: The content with the original values in place of temporary ones. Present only if the current `content` has temporary values, and the config itself is not temporary.
          example:
            host: db.internal
            port: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        isTemporary:
          type: boolean
          example: true
          description: With `include=content`, present if a temporary change created the config, so that its expiry deletes it. With `deleted=true`, present if the deletion is temporary.
        deletedAt:
          type: string
          format: date-time
          description: The time of the deletion. Present only with `deleted=true`.
        deletedBy:
          type: string
          nullable: true
          description: The ID of the user who deleted the config. Present only with `deleted=true`.
        deletedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The name of the user who deleted the config. Present only with `deleted=true`.
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - projectId
        - key
        - schemaId
        - schemaName
        - schemaVersion
        - version
        - createdByName
        - updatedByName
    PageOfConfigItemDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ConfigItemDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    CreateConfigDto:
      type: object
      properties:
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        emergency:
          type: string
          maxLength: 500
          example: Checkout is down.
          description: The reason for bypassing approval in a protected project. The change stays flagged for all project members until another user acknowledges it.
        confirm:
          type: boolean
          description: If true, confirms a change that the size guard would otherwise reject as suspicious.
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
          description: The key of the config, unique within the project. May contain letters, digits, dots, dashes and underscores.
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
          description: The ID of the schema to validate the content against.
        content:
          description: Any JSON value. Stored and returned in canonical form.
          example:
            host: db.internal
            port: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
      required:
        - key
        - schemaId
        - content
    ConfigDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
        schemaName:
          type: string
          nullable: true
          example: database
          description: The current name of the schema, or null if it has been deleted.
        schemaVersion:
          type: integer
          minimum: 1
          example: 1
          description: The schema version that the content was validated against when it was last written.
          format: int64
        version:
          type: integer
          minimum: 1
          example: 3
          description: Incremented on every change. A recreated key continues its numbering.
          format: int64
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        updatedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        hasTemplates:
          type: boolean
          example: true
          description: 'Present if each `{"$template": "..."}` in this version is a template, which services get as a string with its secrets filled in. Otherwise such a value is plain data.'
        source:
          description: Present for a read-only copy of a shared config. Names the project that owns the config.
          allOf:
            - $ref: "#/components/schemas/ConfigSourceDto"
        content:
          description: Any JSON value. Stored and returned in canonical form.
          example:
            host: db.internal
            port: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        baseVersion:
          type: integer
          minimum: 1
          example: 3
          description: Environments only. The version of the base project's config that this config was last promoted from. Returned only by read requests.
          format: int64
        until:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          description: The expiry time, if the current value is a temporary change. Returned only by read requests.
        untilBy:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The ID of the change request that made the temporary change.
        warnings:
          description: Likely mistakes in a write, with risks first and at most 20 of each code. Omitted if there are none.
          type: array
          items:
            $ref: "#/components/schemas/WarningDto"
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - projectId
        - key
        - schemaId
        - schemaName
        - schemaVersion
        - version
        - createdByName
        - updatedByName
        - content
    UpdateConfigDto:
      type: object
      properties:
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        emergency:
          type: string
          maxLength: 500
          example: Checkout is down.
          description: The reason for bypassing approval in a protected project. The change stays flagged for all project members until another user acknowledges it.
        confirm:
          type: boolean
          description: If true, confirms a change that the size guard would otherwise reject as suspicious.
        content:
          description: Any JSON value. Stored and returned in canonical form.
          example:
            host: db.internal
            port: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
          description: Switches the config to another schema. Requires the `admin` role.
        expectedVersion:
          type: integer
          minimum: 1
          maximum: 2147483647
          example: 3
          description: Only apply the change if this is the current version. If-Match does the same with an ETag. If you send both, both must match.
          format: int64
      required:
        - content
    ContentDto:
      type: object
      properties:
        content:
          description: The JSON value to validate.
          example:
            host: db.internal
            port: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
      required:
        - content
    ContentErrorDto:
      type: object
      properties:
        missing:
          type: string
          description: "The name of the item missing at `pointer`: a field that the schema requires, or a secret that the content references."
        types:
          description: The types that the schema accepts at `pointer`, if the value has the wrong type.
          type: array
          items:
            type: string
        pattern:
          type: string
          description: The schema pattern that the value does not match. Omitted if longer than 200 characters.
        pointer:
          type: string
          description: A JSON Pointer (RFC 6901) to the invalid value, relative to the object that contains `content`.
          example: /content/port
        keyword:
          type: string
          description: The schema keyword that failed.
          example: maximum
        message:
          type: string
          example: must be at most 65535, is 70000
      required:
        - pointer
        - keyword
        - message
    VerdictDto:
      type: object
      properties:
        valid:
          type: boolean
          example: false
        errors:
          description: Up to 100 validation errors. Empty if the content is valid.
          type: array
          items:
            $ref: "#/components/schemas/ContentErrorDto"
        hasMoreErrors:
          type: boolean
          example: true
          description: Present if there are more errors than are listed.
      required:
        - valid
        - errors
    FoundValueDto:
      type: object
      properties:
        pointer:
          type: string
          example: /database/host
          description: A JSON Pointer into the content.
        text:
          type: string
          example: db.internal
          description: The value as a string. A long value is truncated to the part that matches.
      required:
        - pointer
        - text
    FoundConfigDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
        schemaName:
          type: string
          nullable: true
          example: database
          description: The current name of the schema, or null if it has been deleted.
        schemaVersion:
          type: integer
          minimum: 1
          example: 1
          description: The schema version that the content was validated against when it was last written.
          format: int64
        version:
          type: integer
          minimum: 1
          example: 3
          description: Incremented on every change. A recreated key continues its numbering.
          format: int64
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        updatedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        hasTemplates:
          type: boolean
          example: true
          description: 'Present if each `{"$template": "..."}` in this version is a template, which services get as a string with its secrets filled in. Otherwise such a value is plain data.'
        source:
          description: Present for a read-only copy of a shared config. Names the project that owns the config.
          allOf:
            - $ref: "#/components/schemas/ConfigSourceDto"
        content:
          description: Any JSON value. Stored and returned in canonical form.
          example:
            host: db.internal
            port: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        permanentContent:
          description: The content with the original values in place of temporary ones. Present only if the current `content` has temporary values, and the config itself is not temporary.
          example:
            host: db.internal
            port: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        isTemporary:
          type: boolean
          example: true
          description: With `include=content`, present if a temporary change created the config, so that its expiry deletes it. With `deleted=true`, present if the deletion is temporary.
        deletedAt:
          type: string
          format: date-time
          description: The time of the deletion. Present only with `deleted=true`.
        deletedBy:
          type: string
          nullable: true
          description: The ID of the user who deleted the config. Present only with `deleted=true`.
        deletedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The name of the user who deleted the config. Present only with `deleted=true`.
        matches:
          description: With `match=words`, up to three values that contain the search words not found in the key or the project's names.
          type: array
          items:
            $ref: "#/components/schemas/FoundValueDto"
        moreMatches:
          type: integer
          example: 2
          description: The number of further values that match like those in `matches`. Absent if there are none.
          format: int64
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - projectId
        - key
        - schemaId
        - schemaName
        - schemaVersion
        - version
        - createdByName
        - updatedByName
    PageOfFoundConfigDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/FoundConfigDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    LastChangeDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        version:
          type: integer
          minimum: 1
          example: 3
          format: int64
        operation:
          type: string
          enum:
            - create
            - update
            - rollback
            - delete
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        environment:
          type: string
          example: production
          description: The environment where the change was made, if `environments` is true. `projectId` is then the ID of its base project.
      required:
        - projectId
        - key
        - version
        - operation
        - createdAt
        - createdBy
        - createdByName
    LastChangesDto:
      type: object
      properties:
        items:
          description: In no particular order. Omits projects that have never had a config, and those where you have no role.
          type: array
          items:
            $ref: "#/components/schemas/LastChangeDto"
      required:
        - items
    LineHunkDto:
      type: object
      properties:
        beforeLine:
          type: integer
          example: 11
          description: The one-based number of the hunk's first line in the old text.
          format: int64
        afterLine:
          type: integer
          example: 11
          description: The one-based number of the hunk's first line in the new text.
          format: int64
        lines:
          example:
            - |2
               server {
            - |
              -  listen 80;
            - |
              +  listen 8080;
          description: Each line starts with a space (unchanged), `-` (removed) or `+` (added), and keeps its line ending. Only the last line of a text can lack one.
          type: array
          items:
            type: string
        isCut:
          type: boolean
          example: true
          description: Present if a line of this hunk was shortened, or if further lines or hunks were omitted after it.
      required:
        - beforeLine
        - afterLine
        - lines
    ShownChangeDto:
      type: object
      properties:
        pointer:
          type: string
          description: A JSON Pointer into the content.
          example: /port
        positions:
          description: The zero-based segments of `pointer` that are array indexes rather than field names, for example `[1]` for `/rules/16/share`. Omitted if there are none.
          type: array
          items:
            type: integer
            format: int64
        kind:
          type: string
          enum:
            - added
            - removed
            - changed
          example: changed
        before:
          description: The old value. Omitted for `added`.
          example: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        after:
          description: The new value. Omitted for `removed`.
          example: 5433
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        isCut:
          type: boolean
          example: false
          description: True if a value longer than 1,000 characters was omitted, or a pointer longer than 256 was truncated. Get the revision for the full data.
        hunks:
          description: A unified diff of up to 40 lines. Present if both values are strings or templates, or one is absent, and one of them has a line feed. Empty if a string became a template with the same text, or the reverse.
          type: array
          items:
            $ref: "#/components/schemas/LineHunkDto"
      required:
        - pointer
        - kind
        - isCut
    RevisionItemDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        version:
          type: integer
          minimum: 1
          example: 3
          format: int64
        operation:
          type: string
          enum:
            - create
            - update
            - rollback
            - delete
        hasTemplates:
          type: boolean
          example: true
          description: 'Present if each `{"$template": "..."}` in this version is a template, which services get as a string with its secrets filled in. Otherwise such a value is plain data.'
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
        schemaName:
          type: string
          nullable: true
          example: database
          description: The current name of the schema, or null if it has been deleted.
        schemaVersion:
          type: integer
          minimum: 1
          example: 1
          format: int64
        targetVersion:
          type: integer
          minimum: 1
          example: null
          nullable: true
          description: For a rollback, the version that was restored.
          format: int64
        modIndex:
          type: integer
          example: 42
          description: The log index of the change.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        note:
          type: string
          nullable: true
          example: null
          description: The reason for the change, as given by its author.
        baseVersion:
          type: integer
          minimum: 1
          example: 3
          description: Environments only. The version of the base project's config that this config was last promoted from.
          format: int64
        source:
          description: Present for a read-only copy of a shared config. Names the project that owns the config.
          allOf:
            - $ref: "#/components/schemas/ConfigSourceDto"
        contentRemoved:
          type: string
          enum:
            - pruned
            - erased
          description: Present if a content that this item needs was pruned or erased. `content` and `changes` are then omitted, as are the `changes` of the next version.
        content:
          description: The content of this version. Null for a deletion, or if the content itself is null.
          example:
            host: db.internal
            port: 5432
          x-left-out-by: content
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        changes:
          maxItems: 5
          description: The first few values changed by this version. Present only with `changes=true`, and omitted if this or the previous content exceeds 50,000 bytes, unless it is one of the first 24 MiB of texts in the page. Use `GET .../diff` for larger contents.
          type: array
          items:
            $ref: "#/components/schemas/ShownChangeDto"
        hasMoreChanges:
          type: boolean
          example: false
          description: Whether this version changed more than is listed in `changes`.
      required:
        - projectId
        - key
        - version
        - operation
        - schemaId
        - schemaName
        - schemaVersion
        - targetVersion
        - modIndex
        - createdAt
        - createdBy
        - createdByName
        - note
    PageOfRevisionItemDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/RevisionItemDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    RevisionDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        version:
          type: integer
          minimum: 1
          example: 3
          format: int64
        operation:
          type: string
          enum:
            - create
            - update
            - rollback
            - delete
        content:
          description: The content of this version. Null for a deletion, or if the content itself is null.
          example:
            host: db.internal
            port: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        hasTemplates:
          type: boolean
          example: true
          description: 'Present if each `{"$template": "..."}` in this version is a template, which services get as a string with its secrets filled in. Otherwise such a value is plain data.'
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
        schemaName:
          type: string
          nullable: true
          example: database
          description: The current name of the schema, or null if it has been deleted.
        schemaVersion:
          type: integer
          minimum: 1
          example: 1
          format: int64
        targetVersion:
          type: integer
          minimum: 1
          example: null
          nullable: true
          description: For a rollback, the version that was restored.
          format: int64
        modIndex:
          type: integer
          example: 42
          description: The log index of the change.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        note:
          type: string
          nullable: true
          example: null
          description: The reason for the change, as given by its author.
        baseVersion:
          type: integer
          minimum: 1
          example: 3
          description: Environments only. The version of the base project's config that this config was last promoted from.
          format: int64
        source:
          description: Present for a read-only copy of a shared config. Names the project that owns the config.
          allOf:
            - $ref: "#/components/schemas/ConfigSourceDto"
      required:
        - projectId
        - key
        - version
        - operation
        - content
        - schemaId
        - schemaName
        - schemaVersion
        - targetVersion
        - modIndex
        - createdAt
        - createdBy
        - createdByName
        - note
    NamedSchemaDto:
      type: object
      properties:
        id:
          type: string
          nullable: true
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
          description: The ID of the schema, or null if an import would create it.
        name:
          type: string
          nullable: true
          example: database
          description: The current name of the schema, or null if it has been deleted.
        version:
          type: integer
          minimum: 1
          example: 1
          format: int64
      required:
        - id
        - name
        - version
    PatchOperationDto:
      type: object
      properties:
        op:
          type: string
          enum:
            - add
            - remove
            - replace
          example: replace
        path:
          type: string
          description: A JSON Pointer into the content.
          example: /port
        value:
          description: The new value. Omitted for `remove`.
          example: 5433
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
      required:
        - op
        - path
    ChangeDto:
      type: object
      properties:
        pointer:
          type: string
          description: A JSON Pointer into the content.
          example: /port
        positions:
          description: The zero-based segments of `pointer` that are array indexes rather than field names, for example `[1]` for `/rules/16/share`. Omitted if there are none.
          type: array
          items:
            type: integer
            format: int64
        kind:
          type: string
          enum:
            - added
            - removed
            - changed
          example: changed
        before:
          description: The old value. Omitted for `added`.
          example: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        after:
          description: The new value. Omitted for `removed`.
          example: 5433
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        isCut:
          type: boolean
          example: false
          description: True if the values were omitted because the dry run of an import or promotion would exceed MAX_RESPONSE_BYTES.
      required:
        - pointer
        - kind
    DiffDto:
      type: object
      properties:
        from:
          type: integer
          minimum: 1
          example: 1
          format: int64
        to:
          type: integer
          minimum: 1
          example: 2
          format: int64
        previousSchema:
          description: The schema that `from` was validated against.
          allOf:
            - $ref: "#/components/schemas/NamedSchemaDto"
        schema:
          description: The schema that `to` was validated against.
          allOf:
            - $ref: "#/components/schemas/NamedSchemaDto"
        patch:
          description: A JSON Patch (RFC 6902) that transforms `from` into `to`.
          type: array
          items:
            $ref: "#/components/schemas/PatchOperationDto"
        changes:
          description: The same difference as a readable list of added, removed and changed values.
          type: array
          items:
            $ref: "#/components/schemas/ChangeDto"
        isPlainData:
          type: boolean
          example: true
          description: Present if each `$template` on the `after` side of the diff is plain data, which services receive unchanged. If that side has none, this describes the `before` side.
      required:
        - from
        - to
        - previousSchema
        - schema
        - patch
        - changes
    RollbackDto:
      type: object
      properties:
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        emergency:
          type: string
          maxLength: 500
          example: Checkout is down.
          description: The reason for bypassing approval in a protected project. The change stays flagged for all project members until another user acknowledges it.
        confirm:
          type: boolean
          description: If true, confirms a change that the size guard would otherwise reject as suspicious.
        targetVersion:
          type: integer
          minimum: 1
          example: 1
          description: The version to roll back to. Its content becomes a new version.
          format: int64
        withSchema:
          type: boolean
          description: If true, also switches back to the schema that the target version used, at that schema's latest version. Otherwise the content is validated against the config's current schema. Defaults to `false`.
        expectedVersion:
          type: integer
          minimum: 1
          maximum: 2147483647
          example: 3
          description: Only apply the change if this is the current version. If-Match does the same with an ETag. If you send both, both must match.
          format: int64
      required:
        - targetVersion
    UpdateSchemaDto:
      type: object
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: database
          description: Unchanged if omitted.
        description:
          type: string
          nullable: true
          maxLength: 2000
          description: Unchanged if omitted.
          x-omitempty: true
        content:
          description: A JSON Schema. `$schema` selects draft-04, -06, -07, 2019-09 or 2020-12 (the default). A `$ref` can point to the `$id` of another stored schema, either absolute or relative to this schema's `$id`. Remote schemas are never fetched.
          example:
            $schema: https://json-schema.org/draft/2020-12/schema
            $id: https://schemas.example.com/database
            type: object
            properties:
              host:
                type: string
              port:
                type: integer
                minimum: 1
                maximum: 65535
            required:
              - host
              - port
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        projectId:
          type: string
          nullable: true
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The owning project, whose admins can also change the schema. Unchanged if omitted. To change it, you must be an admin of both the old and the new project. Only system administrators can set it to null.
          x-omitempty: true
        expectedVersion:
          type: integer
          minimum: 1
          maximum: 2147483647
          example: 3
          description: Only apply the change if this is the current version. If-Match does the same with an ETag. If you send both, both must match.
          format: int64
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
      required:
        - content
    SchemaReferenceDto:
      type: object
      properties:
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
        version:
          type: integer
          example: 3
          description: The current version of the referenced schema.
          format: int64
      required:
        - schemaId
        - version
    WrittenSchemaDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        deletedAt:
          type: string
          format: date-time
          description: When it was deleted. Only with `deleted=true`.
        deletedBy:
          type: string
          nullable: true
          description: The ID of the user who deleted it. Only with `deleted=true`.
        deletedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The name of the user who deleted it. Only with `deleted=true`.
        restorableUntil:
          type: string
          format: date-time
          description: The deadline for restoring it. Only with `deleted=true`.
        id:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
        name:
          type: string
          example: database
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Database connection settings.
        schemaUri:
          type: string
          nullable: true
          description: The absolute `$id` that other schemas use to reference this one.
          example: https://schemas.example.com/database
        draft:
          type: string
          enum:
            - draft-04
            - draft-06
            - draft-07
            - 2019-09
            - 2020-12
          example: 2020-12
        version:
          type: integer
          minimum: 1
          example: 1
          format: int64
        content:
          description: A JSON Schema. `$schema` selects draft-04, -06, -07, 2019-09 or 2020-12 (the default). A `$ref` can point to the `$id` of another stored schema, either absolute or relative to this schema's `$id`. Remote schemas are never fetched.
          example:
            $schema: https://json-schema.org/draft/2020-12/schema
            $id: https://schemas.example.com/database
            type: object
            properties:
              host:
                type: string
              port:
                type: integer
                minimum: 1
                maximum: 65535
            required:
              - host
              - port
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        references:
          description: The stored schemas that this one references directly.
          type: array
          items:
            $ref: "#/components/schemas/SchemaReferenceDto"
        projectId:
          type: string
          nullable: true
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The owning project, whose admins can also change the schema. If null, only system administrators can.
        warnings:
          description: "Up to 20 parts of the schema that are accepted but have no effect: keywords that the draft does not define or ignores next to `$ref`, and formats that are not validated."
          type: array
          items:
            $ref: "#/components/schemas/ContentErrorDto"
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - name
        - description
        - schemaUri
        - draft
        - version
        - content
        - references
        - projectId
        - warnings
    AffectedEnvironmentDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41
        name:
          type: string
          example: production
        configs:
          type: integer
          example: 12
          description: The number of its configs that the deletion affects.
          format: int64
        instances:
          type: integer
          example: 7
          description: The number of instances connected to it.
          format: int64
      required:
        - projectId
        - name
        - configs
        - instances
    DependentConfigsDto:
      type: object
      properties:
        count:
          type: integer
          example: 1
          description: Their number, including those that are not named.
          format: int64
        names:
          example:
            - limits in checkout/production
          description: The first few in the projects that you can see, for display.
          type: array
          items:
            type: string
      required:
        - count
        - names
    RevokedTokenDto:
      type: object
      properties:
        id:
          type: string
          example: 9b1f6c1e-3c55-4a0b-8d0e-2f4a7c9d1e33
        name:
          type: string
          example: CI deploy
        lastUsedOn:
          type: string
          nullable: true
          example: 2026-01-31
          description: A day in UTC, or null if unused.
      required:
        - id
        - name
        - lastUsedOn
    AdministeredProjectDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41
        projectName:
          type: string
          example: production
          description: The name of the project or environment.
        parentName:
          type: string
          example: checkout
          description: For an environment, the name of its base project.
      required:
        - projectId
        - projectName
    LeftoverApiKeyDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41
        project:
          type: string
          example: checkout/production
          description: "`PROJECT` or `PROJECT/ENVIRONMENT`."
        isProjectDeleted:
          type: boolean
          description: True if the project is deleted. Its API keys and webhooks work again if it is restored.
        name:
          type: string
          example: default
        hint:
          type: string
          example: Xk3f
          description: The last characters of the key.
        expiresAt:
          type: string
          format: date-time
          nullable: true
          example: null
          description: The end of the grace period, if the key has been replaced.
      required:
        - projectId
        - project
        - name
        - hint
        - expiresAt
    LeftoverWebhookDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41
        project:
          type: string
          example: checkout/production
          description: "`PROJECT` or `PROJECT/ENVIRONMENT`."
        isProjectDeleted:
          type: boolean
          description: True if the project is deleted. Its API keys and webhooks work again if it is restored.
        id:
          type: string
          example: 9b1f6c1e-3c55-4a0b-8d0e-2f4a7c9d1e33
        host:
          type: string
          example: hooks.example.com
          description: The host that receives the events.
      required:
        - projectId
        - project
        - id
        - host
    ShortApproverListDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41
        project:
          type: string
          example: checkout/production
          description: "`PROJECT` or `PROJECT/ENVIRONMENT`."
        isProjectDeleted:
          type: boolean
          description: True if the project is deleted. Its API keys and webhooks work again if it is restored.
        approvals:
          type: integer
          example: 1
          description: The number of approvals that a change requires.
          format: int64
        remaining:
          type: integer
          example: 0
          description: The number of other users who can approve.
          format: int64
      required:
        - projectId
        - project
        - approvals
        - remaining
    LeftoversDto:
      type: object
      properties:
        apiKeys:
          description: The valid API keys that the user created, and may know.
          type: array
          items:
            $ref: "#/components/schemas/LeftoverApiKeyDto"
        webhooks:
          description: The webhooks that the user created.
          type: array
          items:
            $ref: "#/components/schemas/LeftoverWebhookDto"
        approverLists:
          description: The protected projects whose list of approvers is too short without the user.
          type: array
          items:
            $ref: "#/components/schemas/ShortApproverListDto"
      required:
        - apiKeys
        - webhooks
        - approverLists
    DeletionPreviewDto:
      type: object
      properties:
        name:
          type: string
          example: checkout
          description: The name, key, email address or URL of the resource.
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
          description: The project that contains the resource. Absent for schemas, users and projects.
        projectName:
          type: string
          example: production
          description: The name of that project or environment.
        parentName:
          type: string
          example: checkout
          description: The name of the base project. Only for resources in an environment.
        configs:
          type: integer
          example: 12
          description: The number of configs that would be deleted, excluding those in environments.
          format: int64
        environments:
          description: The affected environments. Deleting a project also deletes its environments. A deleted config remains in the environments it was promoted to until the deletion is promoted too.
          type: array
          items:
            $ref: "#/components/schemas/AffectedEnvironmentDto"
        instances:
          type: integer
          example: 9
          description: The number of instances that use the resource, including in environments.
          format: int64
        unreachableNodes:
          example:
            - node-3
          description: Nodes that are unreachable or have just started. If any are listed, `instances` may be too low.
          type: array
          items:
            type: string
        changeRequests:
          type: integer
          example: 1
          description: For a schema, the number of open or scheduled change requests that need it. Absent if there are none.
          format: int64
        deletedConfigs:
          description: For a schema, the deleted configs that last used it. Restoring them then needs another schema. Absent if there are none.
          allOf:
            - $ref: "#/components/schemas/DependentConfigsDto"
        tokens:
          description: For a user, their API tokens that have not expired. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/RevokedTokenDto"
        soleAdminOf:
          description: For a user, the projects and environments in which no other active user has the admin role, directly or through a team or an SSO group. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/AdministeredProjectDto"
        leftovers:
          description: For a user, what remains after the deletion. Absent if nothing does.
          allOf:
            - $ref: "#/components/schemas/LeftoversDto"
        restorableUntil:
          type: string
          format: date-time
          nullable: true
          example: 2026-02-01T12:00:00.000Z
          description: The deadline for restoring the resource if it is deleted now, or null if it cannot be restored. A config can be restored for as long as its project exists, which is shown as the year 9999.
      required:
        - name
        - configs
        - environments
        - instances
        - restorableUntil
    RestoreSchemaDto:
      type: object
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: database
          description: A new name, in case the old one has been reused.
    SchemaDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        deletedAt:
          type: string
          format: date-time
          description: When it was deleted. Only with `deleted=true`.
        deletedBy:
          type: string
          nullable: true
          description: The ID of the user who deleted it. Only with `deleted=true`.
        deletedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The name of the user who deleted it. Only with `deleted=true`.
        restorableUntil:
          type: string
          format: date-time
          description: The deadline for restoring it. Only with `deleted=true`.
        id:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
        name:
          type: string
          example: database
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Database connection settings.
        schemaUri:
          type: string
          nullable: true
          description: The absolute `$id` that other schemas use to reference this one.
          example: https://schemas.example.com/database
        draft:
          type: string
          enum:
            - draft-04
            - draft-06
            - draft-07
            - 2019-09
            - 2020-12
          example: 2020-12
        version:
          type: integer
          minimum: 1
          example: 1
          format: int64
        content:
          description: A JSON Schema. `$schema` selects draft-04, -06, -07, 2019-09 or 2020-12 (the default). A `$ref` can point to the `$id` of another stored schema, either absolute or relative to this schema's `$id`. Remote schemas are never fetched.
          example:
            $schema: https://json-schema.org/draft/2020-12/schema
            $id: https://schemas.example.com/database
            type: object
            properties:
              host:
                type: string
              port:
                type: integer
                minimum: 1
                maximum: 65535
            required:
              - host
              - port
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        references:
          description: The stored schemas that this one references directly.
          type: array
          items:
            $ref: "#/components/schemas/SchemaReferenceDto"
        projectId:
          type: string
          nullable: true
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The owning project, whose admins can also change the schema. If null, only system administrators can.
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - name
        - description
        - schemaUri
        - draft
        - version
        - content
        - references
        - projectId
    SchemaContentDto:
      type: object
      properties:
        content:
          description: A JSON Schema. `$schema` selects draft-04, -06, -07, 2019-09 or 2020-12 (the default). A `$ref` can point to the `$id` of another stored schema, either absolute or relative to this schema's `$id`. Remote schemas are never fetched.
          example:
            $schema: https://json-schema.org/draft/2020-12/schema
            $id: https://schemas.example.com/database
            type: object
            properties:
              host:
                type: string
              port:
                type: integer
                minimum: 1
                maximum: 65535
            required:
              - host
              - port
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
      required:
        - content
    BrokenConfigDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          example: database.primary
        deletedProject:
          type: string
          example: checkout
          description: The name of the config's project. Present only if that project is deleted and can still be restored.
        afterExpiryOf:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The ID of a temporary change. Present if the config would become invalid only when that expires.
        errors:
          type: array
          items:
            $ref: "#/components/schemas/ContentErrorDto"
      required:
        - projectId
        - key
        - errors
    ImpactDto:
      type: object
      properties:
        breaks:
          description: The first 100 configs that would become invalid.
          type: array
          items:
            $ref: "#/components/schemas/BrokenConfigDto"
        hasMoreBreaks:
          type: boolean
          example: true
          description: Present if more configs would become invalid than are listed.
        checked:
          type: integer
          example: 12
          description: The number of configs that were validated, including those that use this schema through references.
          format: int64
        hidden:
          type: integer
          example: 0
          description: The number of additional configs that might become invalid but are not validated or listed, because you cannot access their project, or they use secrets and you are not an admin there. If this is not 0, only a system administrator can make the change. Always 0 for a change that only relaxes the schema.
          format: int64
        warnings:
          description: The warnings that the update itself would return.
          type: array
          items:
            $ref: "#/components/schemas/ContentErrorDto"
      required:
        - breaks
        - checked
        - hidden
        - warnings
    MemberEncryptionDto:
      type: object
      properties:
        status:
          type: string
          enum:
            - ok
            - mismatch
            - cannot-decrypt
            - unknown
          description: "`mismatch`: the node's `SECRETS_KEYS` differ from those of other nodes. `cannot-decrypt`: it lacks the key for stored values. `unknown`: it is unreachable."
        detail:
          type: string
          example: 'Keys in use: "2026".'
        keys:
          example:
            - "2026"
          description: The names of the node's encryption keys, with the preferred key first.
          type: array
          items:
            type: string
      required:
        - status
        - detail
        - keys
    MemberDto:
      type: object
      properties:
        id:
          type: string
          example: node-1
        raftAddress:
          type: string
          example: 10.0.0.1:7400
          description: The node's Raft address, as `host:port`. Empty for replicas that share a database.
        apiAddress:
          type: string
          example: http://10.0.0.1:8080
          description: The URL of the node's HTTP API.
        role:
          type: string
          enum:
            - voter
            - learner
          description: A learner replicates the log but does not vote.
        isLeader:
          type: boolean
        matchIndex:
          type: integer
          nullable: true
          description: The highest log index that the node has stored durably. Null if the leader was not reached.
          format: int64
        lastContactMs:
          type: integer
          nullable: true
          description: Milliseconds since the leader last heard from the node. Null if it never has, or if the leader was not reached.
          format: int64
        version:
          type: string
          example: 0.4.0
          description: The release that the node runs.
        encryption:
          description: The status of the node's encryption keys, checked every 2 s.
          allOf:
            - $ref: "#/components/schemas/MemberEncryptionDto"
      required:
        - id
        - raftAddress
        - apiAddress
        - role
        - isLeader
        - matchIndex
        - lastContactMs
        - version
        - encryption
    ClusterDto:
      type: object
      properties:
        clusterId:
          type: string
          example: 1b4e28ba-2fa1-4d3b-a3f5-ef19b5a7633b
        replacedClusterIds:
          description: The clusters that this one replaced by a recovery or a restore, if any, most recent first.
          type: array
          items:
            type: string
        nodeId:
          type: string
          example: node-1
          description: The ID of the responding node.
        role:
          type: string
          enum:
            - leader
            - follower
            - candidate
            - learner
          description: The role of the responding node.
        term:
          type: integer
          format: int64
        leaderId:
          type: string
          nullable: true
          example: node-1
        commitIndex:
          type: integer
          description: The highest log index that this node knows to be committed.
          format: int64
        appliedIndex:
          type: integer
          description: The highest log index that this node has applied.
          format: int64
        flushedIndex:
          type: integer
          description: The highest log index that this node has written to PostgreSQL.
          format: int64
        stateHash:
          type: string
          description: Equal on all nodes that have applied the same index.
        clusterVersion:
          type: integer
          example: 1
          description: The feature level that all members support. It is raised after an upgrade.
          format: int64
        clockWarning:
          type: string
          description: Present if log time is more than a minute ahead of this node's clock.
        promotionWarning:
          type: string
          description: Present if an unreachable voter keeps a learner from becoming a voter.
        members:
          description: The members of the current Raft configuration.
          type: array
          items:
            $ref: "#/components/schemas/MemberDto"
      required:
        - clusterId
        - nodeId
        - role
        - term
        - leaderId
        - commitIndex
        - appliedIndex
        - flushedIndex
        - stateHash
        - clusterVersion
        - members
    AddMemberDto:
      type: object
      properties:
        id:
          type: string
          minLength: 1
          maxLength: 63
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$
          example: node-4
          description: The NODE_ID of the node that is waiting to join.
        raftAddress:
          type: string
          example: 10.0.0.4:7400
          maxLength: 300
          description: The node's Raft address, as `host:port`.
        apiAddress:
          type: string
          example: http://10.0.0.4:8080
          format: uri
          maxLength: 500
          description: The URL of the node's HTTP API.
      required:
        - id
        - raftAddress
        - apiAddress
    TransferLeadershipDto:
      type: object
      properties:
        to:
          type: string
          nullable: true
          minLength: 1
          maxLength: 63
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$
          example: node-4
          description: The node ID of the new leader. Defaults to the most up-to-date voter.
          x-omitempty: true
    WebhookEventType:
      type: string
      enum:
        - config.changed
        - project.api-key-regenerated
        - webhook.disabled
        - request.opened
        - request.approved
        - request.rejected
        - request.published
        - request.failed
        - request.ended
        - config.emergency
        - protection.changed
        - protection.lifted
        - safeguards.changed
        - secret.rotated
        - rollout.started
        - rollout.halted
        - rollout.finished
        - api-key.changed
        - health.worsened
        - health.recovered
        - restarts.stopped
        - restarts.blocked
    WebhookFormat:
      type: string
      enum:
        - standard
        - slack
        - teams
      description: The payload format. `slack` sends a human-readable `text` that Slack, Mattermost and Rocket.Chat accept. `teams` sends it as an Adaptive Card, for a workflow of Microsoft Teams.
    WebhookDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        deletedAt:
          type: string
          format: date-time
          description: When it was deleted. Only with `deleted=true`.
        deletedBy:
          type: string
          nullable: true
          description: The ID of the user who deleted it. Only with `deleted=true`.
        deletedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The name of the user who deleted it. Only with `deleted=true`.
        restorableUntil:
          type: string
          format: date-time
          description: The deadline for restoring it. Only with `deleted=true`.
        id:
          type: string
          example: b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        url:
          type: string
          format: uri
          maxLength: 2000
          example: https://hooks.example.com/config
          description: An https URL with a public host, or a URL whose host is in WEBHOOK_ALLOWED_HOSTS.
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Restarts the checkout service
        events:
          type: array
          example:
            - config.changed
          items:
            $ref: "#/components/schemas/WebhookEventType"
        format:
          example: standard
          description: The payload format. `slack` sends a human-readable `text` that Slack, Mattermost and Rocket.Chat accept. `teams` sends it as an Adaptive Card, for a workflow of Microsoft Teams.
          allOf:
            - $ref: "#/components/schemas/WebhookFormat"
        includeEnvironments:
          type: boolean
          example: false
          description: Whether to include events from the project's environments. If true, each change has its own `projectId`.
        enabled:
          type: boolean
          example: true
        disabledReason:
          type: string
          enum:
            - paused
            - gone
            - failing
            - restored
            - null
          nullable: true
          example: null
          description: "Why the webhook is disabled. `paused`: a user disabled it. `gone`: the receiver returned 410. `failing`: no delivery succeeded for five days. `restored`: it came from a backup, and its secret must be rotated."
        failingSince:
          type: string
          format: date-time
          nullable: true
          example: null
          description: The time of the first failure since the last successful delivery.
        retryAfter:
          type: string
          format: date-time
          example: 2026-01-31T13:00:00.000Z
          description: Present while the receiver's `Retry-After` holds back all deliveries, including redeliveries and test events. Any update of the webhook ends the hold.
        previousSecretUntil:
          type: string
          format: date-time
          example: 2026-02-01T12:00:00.000Z
          description: Present while messages are also signed with the secret that the last rotation replaced.
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - projectId
        - url
        - description
        - events
        - format
        - includeEnvironments
        - enabled
        - disabledReason
        - failingSince
    PageOfWebhookDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/WebhookDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    CreateWebhookDto:
      type: object
      properties:
        url:
          type: string
          format: uri
          maxLength: 2000
          example: https://hooks.example.com/config
          description: An https URL with a public host, or a URL whose host is in WEBHOOK_ALLOWED_HOSTS.
        events:
          type: array
          example:
            - config.changed
          description: The event types to subscribe to. Defaults to config.changed, project.api-key-regenerated, webhook.disabled. For `slack` and `teams`, it defaults to config.changed, config.emergency, request.opened, request.approved, request.rejected, request.published, request.failed, request.ended, rollout.started, rollout.halted, rollout.finished, secret.rotated, health.worsened, health.recovered, restarts.stopped, restarts.blocked, project.api-key-regenerated, webhook.disabled.
          items:
            $ref: "#/components/schemas/WebhookEventType"
          x-nullable: true
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Restarts the checkout service
          x-omitempty: true
        format:
          example: standard
          description: The payload format. `slack` sends a human-readable `text` that Slack, Mattermost and Rocket.Chat accept. `teams` sends it as an Adaptive Card, for a workflow of Microsoft Teams.
          allOf:
            - $ref: "#/components/schemas/WebhookFormat"
        includeEnvironments:
          type: boolean
          example: false
          description: Whether to include events from the project's environments. If true, each change has its own `projectId`.
      required:
        - url
    CreatedWebhookDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        deletedAt:
          type: string
          format: date-time
          description: When it was deleted. Only with `deleted=true`.
        deletedBy:
          type: string
          nullable: true
          description: The ID of the user who deleted it. Only with `deleted=true`.
        deletedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The name of the user who deleted it. Only with `deleted=true`.
        restorableUntil:
          type: string
          format: date-time
          description: The deadline for restoring it. Only with `deleted=true`.
        id:
          type: string
          example: b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        url:
          type: string
          format: uri
          maxLength: 2000
          example: https://hooks.example.com/config
          description: An https URL with a public host, or a URL whose host is in WEBHOOK_ALLOWED_HOSTS.
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Restarts the checkout service
        events:
          type: array
          example:
            - config.changed
          items:
            $ref: "#/components/schemas/WebhookEventType"
        format:
          example: standard
          description: The payload format. `slack` sends a human-readable `text` that Slack, Mattermost and Rocket.Chat accept. `teams` sends it as an Adaptive Card, for a workflow of Microsoft Teams.
          allOf:
            - $ref: "#/components/schemas/WebhookFormat"
        includeEnvironments:
          type: boolean
          example: false
          description: Whether to include events from the project's environments. If true, each change has its own `projectId`.
        enabled:
          type: boolean
          example: true
        disabledReason:
          type: string
          enum:
            - paused
            - gone
            - failing
            - restored
            - null
          nullable: true
          example: null
          description: "Why the webhook is disabled. `paused`: a user disabled it. `gone`: the receiver returned 410. `failing`: no delivery succeeded for five days. `restored`: it came from a backup, and its secret must be rotated."
        failingSince:
          type: string
          format: date-time
          nullable: true
          example: null
          description: The time of the first failure since the last successful delivery.
        retryAfter:
          type: string
          format: date-time
          example: 2026-01-31T13:00:00.000Z
          description: Present while the receiver's `Retry-After` holds back all deliveries, including redeliveries and test events. Any update of the webhook ends the hold.
        previousSecretUntil:
          type: string
          format: date-time
          example: 2026-02-01T12:00:00.000Z
          description: Present while messages are also signed with the secret that the last rotation replaced.
        secret:
          type: string
          pattern: ^whsec_[A-Za-z0-9+/=]+$
          example: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSwMfKQ9r8GKYo=
          description: The signing secret. It is returned only once, and is omitted if the request is retried with the same Idempotency-Key.
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - projectId
        - url
        - description
        - events
        - format
        - includeEnvironments
        - enabled
        - disabledReason
        - failingSince
    UpdateWebhookDto:
      type: object
      properties:
        url:
          type: string
          format: uri
          maxLength: 2000
          example: https://hooks.example.com/config
          description: An https URL with a public host, or a URL whose host is in WEBHOOK_ALLOWED_HOSTS.
        events:
          type: array
          example:
            - config.changed
          items:
            $ref: "#/components/schemas/WebhookEventType"
          x-nullable: true
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Restarts the checkout service
          x-omitempty: true
        enabled:
          type: boolean
          example: true
          description: Whether the webhook is enabled. When re-enabled, it resumes where it stopped.
        format:
          example: standard
          description: The payload format. `slack` sends a human-readable `text` that Slack, Mattermost and Rocket.Chat accept. `teams` sends it as an Adaptive Card, for a workflow of Microsoft Teams.
          allOf:
            - $ref: "#/components/schemas/WebhookFormat"
        includeEnvironments:
          type: boolean
          example: false
          description: Whether to include events from the project's environments. If true, each change has its own `projectId`.
    RotatedWebhookSecretDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        deletedAt:
          type: string
          format: date-time
          description: When it was deleted. Only with `deleted=true`.
        deletedBy:
          type: string
          nullable: true
          description: The ID of the user who deleted it. Only with `deleted=true`.
        deletedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The name of the user who deleted it. Only with `deleted=true`.
        restorableUntil:
          type: string
          format: date-time
          description: The deadline for restoring it. Only with `deleted=true`.
        id:
          type: string
          example: b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        url:
          type: string
          format: uri
          maxLength: 2000
          example: https://hooks.example.com/config
          description: An https URL with a public host, or a URL whose host is in WEBHOOK_ALLOWED_HOSTS.
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Restarts the checkout service
        events:
          type: array
          example:
            - config.changed
          items:
            $ref: "#/components/schemas/WebhookEventType"
        format:
          example: standard
          description: The payload format. `slack` sends a human-readable `text` that Slack, Mattermost and Rocket.Chat accept. `teams` sends it as an Adaptive Card, for a workflow of Microsoft Teams.
          allOf:
            - $ref: "#/components/schemas/WebhookFormat"
        includeEnvironments:
          type: boolean
          example: false
          description: Whether to include events from the project's environments. If true, each change has its own `projectId`.
        enabled:
          type: boolean
          example: true
        disabledReason:
          type: string
          enum:
            - paused
            - gone
            - failing
            - restored
            - null
          nullable: true
          example: null
          description: "Why the webhook is disabled. `paused`: a user disabled it. `gone`: the receiver returned 410. `failing`: no delivery succeeded for five days. `restored`: it came from a backup, and its secret must be rotated."
        failingSince:
          type: string
          format: date-time
          nullable: true
          example: null
          description: The time of the first failure since the last successful delivery.
        retryAfter:
          type: string
          format: date-time
          example: 2026-01-31T13:00:00.000Z
          description: Present while the receiver's `Retry-After` holds back all deliveries, including redeliveries and test events. Any update of the webhook ends the hold.
        secret:
          type: string
          pattern: ^whsec_[A-Za-z0-9+/=]+$
          example: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSwMfKQ9r8GKYo=
          description: The signing secret. It is returned only once, and is omitted if the request is retried with the same Idempotency-Key.
        previousSecretUntil:
          type: string
          format: date-time
          nullable: true
          example: 2026-02-01T12:00:00.000Z
          description: Messages are also signed with the previous secret until this time. Null if there was none.
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - projectId
        - url
        - description
        - events
        - format
        - includeEnvironments
        - enabled
        - disabledReason
        - failingSince
        - previousSecretUntil
    WebhookDeliveryDto:
      type: object
      properties:
        id:
          type: string
          example: 0d7c7c0f-1a22-4a6c-9d55-7f8a1f0e8a52-3416801935882-b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10
          description: The value of the `webhook-id` header, which is the same for every attempt.
        index:
          type: integer
          example: 3416801935882
          description: Log index of the event.
          format: int64
        type:
          type: string
          example: config.changed
        status:
          type: string
          enum:
            - waiting
            - delivered
          example: delivered
        attempts:
          type: integer
          example: 1
          description: The number of attempts since the event occurred or was last redelivered.
          format: int64
        lastAttemptAt:
          type: string
          format: date-time
          nullable: true
          example: 2026-01-31T12:00:00.000Z
        lastResult:
          type: string
          nullable: true
          example: "204"
          description: The status code of the last response, or an error code such as `timeout` if there was none.
        nextAttemptAt:
          type: string
          format: date-time
          nullable: true
          example: null
          description: When the next attempt is due. Null after a successful delivery, and while the webhook is disabled.
        lastDurationMs:
          type: integer
          nullable: true
          example: 120
          description: The duration of the last attempt in milliseconds. Null before the first attempt.
          format: int64
      required:
        - id
        - index
        - type
        - status
        - attempts
        - lastAttemptAt
        - lastResult
        - nextAttemptAt
        - lastDurationMs
    PageOfWebhookDeliveryDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/WebhookDeliveryDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    WebhookMessageDto:
      type: object
      properties:
        id:
          type: string
          example: 0d7c7c0f-1a22-4a6c-9d55-7f8a1f0e8a52-3416801935882-b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10
          description: The value of the `webhook-id` header, which is the same for every attempt.
        index:
          type: integer
          example: 3416801935882
          description: Log index of the event.
          format: int64
        type:
          type: string
          example: config.changed
        status:
          type: string
          enum:
            - waiting
            - delivered
          example: delivered
        attempts:
          type: integer
          example: 1
          description: The number of attempts since the event occurred or was last redelivered.
          format: int64
        lastAttemptAt:
          type: string
          format: date-time
          nullable: true
          example: 2026-01-31T12:00:00.000Z
        lastResult:
          type: string
          nullable: true
          example: "204"
          description: The status code of the last response, or an error code such as `timeout` if there was none.
        nextAttemptAt:
          type: string
          format: date-time
          nullable: true
          example: null
          description: When the next attempt is due. Null after a successful delivery, and while the webhook is disabled.
        lastDurationMs:
          type: integer
          nullable: true
          example: 120
          description: The duration of the last attempt in milliseconds. Null before the first attempt.
          format: int64
        url:
          type: string
          description: The URL that the request is sent to.
          example: https://hooks.example.com/config
        body:
          type: string
          description: The request body, which is the same for every attempt. Chat messages use the current user and project names.
          example: '{"type":"config.changed","timestamp":"2026-01-31T12:00:00.000Z","data":{}}'
      required:
        - id
        - index
        - type
        - status
        - attempts
        - lastAttemptAt
        - lastResult
        - nextAttemptAt
        - lastDurationMs
        - url
        - body
    RetentionDto:
      type: object
      properties:
        versions:
          type: integer
          nullable: true
          minimum: 1
          maximum: 2147483647
          example: 100
          description: Each config keeps the contents of at least this many of its newest versions. Null if retention is off.
          format: int64
        days:
          type: integer
          nullable: true
          minimum: 0
          maximum: 36500
          example: 30
          description: It also keeps every content that was current within this many days. Null if retention is off.
          format: int64
      required:
        - versions
        - days
    EraseDto:
      type: object
      properties:
        versions:
          type: array
          items:
            type: integer
            minimum: 1
            maximum: 2147483647
            format: int64
          minItems: 1
          maxItems: 100
          example:
            - 2
            - 3
          description: The versions whose content to erase.
        dryRun:
          type: boolean
          description: If true, returns the same response but erases nothing. Defaults to `false`.
        find:
          type: string
          minLength: 1
          maxLength: 1000
          description: Also reports the copies of this text, even if it is short or still in the current version. Requires `dryRun`, so that it is never stored.
      required:
        - versions
    RemainingCopyDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        projectName:
          type: string
          nullable: true
          example: shop
        environment:
          type: string
          nullable: true
          example: staging
          description: Null for the base project.
        match:
          type: string
          enum:
            - content
            - value
          description: "`content`: equal to an erased version. `value`: contains a string, a line or a part of one, of at least 8 characters, that an erased version has and the current version lacks; or contains `find`."
        version:
          type: integer
          nullable: true
          example: 4
          description: Null if the copy is in a change request.
          format: int64
        isCurrent:
          type: boolean
          example: false
          description: Whether services can still read this version.
        requestId:
          type: string
          nullable: true
          example: null
          description: Null if the copy is a version.
        returnsOnExpiry:
          type: boolean
          example: false
          description: Whether this temporary change publishes the value again when it expires.
        commentId:
          type: integer
          example: 43
          description: Present if the copy is in a comment on the change request.
          format: int64
      required:
        - projectId
        - projectName
        - environment
        - match
        - version
        - isCurrent
        - requestId
        - returnsOnExpiry
    ErasureDto:
      type: object
      properties:
        versions:
          type: array
          items:
            type: integer
            format: int64
          example:
            - 2
            - 3
          description: The erased versions.
        remainingCopies:
          description: The copies that were not erased, under the same key or in comments, in the base project and its environments.
          type: array
          items:
            $ref: "#/components/schemas/RemainingCopyDto"
        isSearchComplete:
          type: boolean
          example: true
          description: "False if there may be more copies: a content was already gone, there was no value to search for, or there were more than 100 values or 1,000 versions or change requests. With `find`, false at the last limit, or if none of the versions contains the text."
        dryRun:
          type: boolean
          example: false
      required:
        - versions
        - remainingCopies
        - isSearchComplete
        - dryRun
    DeletedProjectDto:
      type: object
      properties:
        id:
          type: string
          example: a63db2fc-a0cd-45d7-83c0-4a13991cab88
        summary:
          type: string
          example: remove deleted environment staging for good
          description: The summary of the audit record of its removal, which is the only place that keeps its name.
        parentName:
          type: string
          nullable: true
          example: shop
          description: The base project of an environment.
        removedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          description: When it was removed permanently, usually a day after its deletion.
      required:
        - id
        - summary
        - parentName
        - removedAt
    PageOfDeletedProjectDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/DeletedProjectDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    ProjectErasureDto:
      type: object
      properties:
        isComplete:
          type: boolean
          description: False if the history is too long for one request. Repeat the request until this is true.
      required:
        - isComplete
    HeldCandidateDto:
      type: object
      properties:
        key:
          type: string
          example: env
        rollout:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The `id` of the rollout.
        attempt:
          type: integer
          format: int64
          example: 42
      required:
        - key
        - rollout
        - attempt
    ServiceReportDto:
      type: object
      properties:
        index:
          type: integer
          format: int64
          minimum: 0
          example: 42
          description: The log index of the published values that the service runs, or 0 if they are unknown.
        candidates:
          maxItems: 200
          description: The candidates that it runs.
          type: array
          items:
            $ref: "#/components/schemas/HeldCandidateDto"
          x-nullable: true
        serviceUptimeMs:
          type: integer
          minimum: 0
          example: 8000
          description: The time since the service was last started or reloaded.
          format: int64
        stopAgeMs:
          type: integer
          minimum: 0
          example: 8200
          description: The time since the client last ordered the service to end, or was itself told to stop.
          format: int64
      required:
        - index
        - serviceUptimeMs
    CountDto:
      type: object
      properties:
        all:
          type: integer
          minimum: 0
          example: 200
          description: All events.
          format: int64
        bad:
          type: integer
          minimum: 0
          example: 1
          description: The bad events among them.
          format: int64
      required:
        - all
        - bad
    LatencyCountDto:
      type: object
      properties:
        all:
          type: integer
          minimum: 0
          example: 190
          description: The finished responses that neither failed nor were refused.
          format: int64
        totalMs:
          type: integer
          minimum: 0
          example: 3800
          description: Their total time, with each capped at 10 seconds.
          format: int64
      required:
        - all
        - totalMs
    CountersDto:
      type: object
      properties:
        seconds:
          type: integer
          minimum: 0
          example: 60
          description: The length of the period.
          format: int64
        responses:
          description: "Requests, except probes. Bad: 5xx, a gRPC server error, or no response headers before the connection closed or within 30 seconds."
          allOf:
            - $ref: "#/components/schemas/CountDto"
        stalls:
          description: "Seconds. Bad: the process was blocked."
          allOf:
            - $ref: "#/components/schemas/CountDto"
        calls:
          description: "Outgoing requests. Bad: an error, 5xx, 401 or 403."
          allOf:
            - $ref: "#/components/schemas/CountDto"
        probes:
          description: "Seconds. Bad: a health probe failed in the last 10 seconds."
          allOf:
            - $ref: "#/components/schemas/CountDto"
        refusals:
          description: "Responses that did not fail. Bad: 4xx, and 3xx other than 304."
          allOf:
            - $ref: "#/components/schemas/CountDto"
        latency:
          description: The time taken by good responses.
          allOf:
            - $ref: "#/components/schemas/LatencyCountDto"
        outcomes:
          type: object
          additionalProperties:
            $ref: "#/components/schemas/CountDto"
          maxProperties: 10
          example:
            invoices:
              all: 40
              bad: 0
          description: Results that the program records itself, by names of up to 64 characters.
          x-nullable: true
      required:
        - seconds
    WindowCountersDto:
      type: object
      properties:
        before:
          description: The `beforeMs` before the window began.
          allOf:
            - $ref: "#/components/schemas/CountersDto"
        recent:
          description: The `recentMs` before `change`, including any warm-up.
          allOf:
            - $ref: "#/components/schemas/CountersDto"
        since:
          description: All the time since the window began. These counts never decrease.
          allOf:
            - $ref: "#/components/schemas/CountersDto"
      required:
        - before
        - recent
        - since
    CounterReportDto:
      type: object
      properties:
        app:
          type: string
          minLength: 1
          maxLength: 64
          example: checkout
        instance:
          type: string
          minLength: 1
          maxLength: 64
          example: checkout-7d9f
          description: Identifies this instance among the instances of the service.
        service:
          description: The service that the client starts, restarts or reloads, as `cg agent` does.
          allOf:
            - $ref: "#/components/schemas/ServiceReportDto"
        client:
          type: string
          maxLength: 64
          example: 9f3c2a1b7d4e6f80
          description: The stream's X-Config-Client header.
        uptimeMs:
          type: integer
          minimum: 0
          description: The time since the client was created. Defaults to `0`.
          format: int64
        window:
          type: integer
          format: int64
          minimum: 0
          example: 42
          description: The `id` from the `health` event.
        change:
          type: integer
          format: int64
          minimum: 0
          example: 42
          description: The `change.index` from the `health` event.
        used:
          maxItems: 200
          example:
            - checkout
          description: The offered `keys` that the program has ever read, or listens to.
          type: array
          items:
            type: string
        unreadKeys:
          maxItems: 200
          description: The offered `keys` that the process read only at startup, and whose value has changed since. Send this only if the latest `health` event had `acceptsUnreadKeys`.
          type: array
          items:
            type: string
          x-nullable: true
        startupKeys:
          maxItems: 200
          description: The offered `keys` that the process read only in its first minute, once that is over. Send this only if the latest `health` event had `acceptsUnreadKeys`.
          type: array
          items:
            type: string
          x-nullable: true
        counters:
          description: Omit this if the client measures nothing.
          allOf:
            - $ref: "#/components/schemas/WindowCountersDto"
      required:
        - app
        - instance
        - client
        - window
        - change
        - used
    ReportedCountersDto:
      type: object
      properties:
        before:
          description: The counts from before the instance received this attempt. The `candidates` event gives the period in `beforeMs`.
          allOf:
            - $ref: "#/components/schemas/CountersDto"
        since:
          description: All the time since then. These counts never decrease.
          allOf:
            - $ref: "#/components/schemas/CountersDto"
      required:
        - before
        - since
    HealthReportDto:
      type: object
      properties:
        app:
          type: string
          minLength: 1
          maxLength: 64
          example: checkout
        instance:
          type: string
          minLength: 1
          maxLength: 64
          example: checkout-7d9f
          description: Identifies this instance among the instances of the service.
        service:
          description: The service that the client starts, restarts or reloads, as `cg agent` does.
          allOf:
            - $ref: "#/components/schemas/ServiceReportDto"
        client:
          type: string
          maxLength: 64
          example: 9f3c2a1b7d4e6f80
          description: The stream's X-Config-Client header.
        rollout:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The `id` from the `candidates` event.
        attempt:
          type: integer
          minimum: 0
          example: 42
          description: The `attempt` from the `candidates` event.
          format: int64
        status:
          type: string
          enum:
            - healthy
            - starting
            - rejected
            - dropped
          example: healthy
          description: "`starting` means alive, but not yet healthy with the candidates. `rejected` halts the rollout. `dropped` means that the instance gave the candidates up because its values became too old."
        used:
          type: boolean
          description: Whether the program has read a candidate, or listens to its config. Defaults to `false`.
        unreadKeys:
          maxItems: 200
          description: "The configs that the process read only at startup, and with another value: those of the candidates, or any after a halt. Send this only if the latest `health` event had `acceptsUnreadKeys`."
          type: array
          items:
            type: string
          x-nullable: true
        uptimeMs:
          type: integer
          minimum: 0
          description: The time since the client was created. Defaults to `0`.
          format: int64
        healthyMs:
          type: integer
          minimum: 0
          description: How long it has been healthy with the candidates, without interruption. Defaults to `0`.
          format: int64
        reason:
          type: string
          maxLength: 2000
          description: Why it rejected the candidates. If the instance may hold a secret, the text is not shown, so log it too.
        counters:
          description: The work in the periods that the `candidates` event gives as `counters`. Leave out the first `warmUpMs` of the client, and any signal that it cannot measure. Unknown signals are ignored.
          allOf:
            - $ref: "#/components/schemas/ReportedCountersDto"
      required:
        - app
        - instance
        - client
        - rollout
        - attempt
        - status
    StageDto:
      type: object
      properties:
        percent:
          type: integer
          minimum: 1
          maximum: 100
          example: 10
          description: The share of each app's instances that use the candidates, rounded up.
          format: int64
        seconds:
          type: integer
          minimum: 1
          maximum: 604800
          example: 600
          description: How long the instances must stay healthy.
          format: int64
      required:
        - percent
        - seconds
    PrometheusCheckDto:
      type: object
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: error rate
        query:
          type: string
          maxLength: 2000
          example: sum by (pod) (rate(http_errors_total{pod=~"$holders"}[4m]) or 0 * rate(http_requests_total{pod=~"$holders"}[4m]))
          description: A PromQL query. `$holders` becomes a regular expression of the instances that use the candidates.
        max:
          type: number
          example: 0.05
          description: The highest good value. Specify `max`, `min` or both.
          format: double
        min:
          type: number
          description: The lowest good value.
          format: double
      required:
        - name
        - query
    PreviewRolloutDto:
      type: object
      properties:
        unstaged:
          type: boolean
          description: Publishes the change immediately if no connected instance can take part. Otherwise it has no effect. Defaults to `false`.
        keys:
          maxItems: 200
          example:
            - limits
          description: The configs to update. If empty, the instances and Prometheus are not consulted.
          type: array
          items:
            type: string
        stages:
          nullable: true
          minItems: 1
          maxItems: 10
          description: Defaults to the `defaultStages` of the safeguards.
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
          x-omitempty: true
        checks:
          maxItems: 10
          description: The checks to run in addition to those of the safeguards.
          type: array
          items:
            $ref: "#/components/schemas/PrometheusCheckDto"
          x-nullable: true
        ignore:
          type: array
          items:
            type: string
            enum:
              - stalls
              - outcomes
              - calls
              - probes
              - refusals
              - latency
              - reads
          example:
            - refusals
          description: The signals that neither halt nor delay the rollout, because the change affects them on purpose. With `reads`, a stage can pass although no instance has read the change.
          x-nullable: true
        requireWork:
          type: boolean
          example: true
          description: Whether each stage needs 20 successful requests or jobs with the change in one app, and a restarted instance in each app that reads the change only at startup. By default, that is so if an instance counts requests or jobs, and `reads` is not ignored. The safeguards can require it whatever this says. True excludes ignoring `reads`.
          nullable: true
          x-omitempty: true
      required:
        - keys
    RolloutWarningDto:
      type: object
      properties:
        code:
          type: string
          enum:
            - shared-name
            - no-request-metric
            - requests-not-counted
            - counting-unknown
            - expiry-due
            - schedule-due
          example: shared-name
        apps:
          example:
            - billing
          type: array
          items:
            type: string
        requestId:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The change request whose expiry or schedule is due.
        message:
          type: string
          example: All processes of billing share one instance name.
      required:
        - code
        - apps
        - message
    RolloutPreviewDto:
      type: object
      properties:
        stages:
          description: The stages that the rollout would have.
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
        instanceCount:
          type: integer
          example: 8
          description: The connected instances that can take part. Absent if `keys` is empty.
          format: int64
        countsWork:
          type: boolean
          example: true
          description: True if there are apps, and each is known to count requests or jobs, so that their failures can halt the rollout. The warnings `requests-not-counted`, `no-request-metric` and `counting-unknown` name the others. Absent if `keys` is empty.
        warnings:
          description: Why the rollout may be halted, or protect less than its stages suggest.
          type: array
          items:
            $ref: "#/components/schemas/RolloutWarningDto"
      required:
        - stages
        - warnings
    RolloutSummaryDto:
      type: object
      properties:
        requestId:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The ID of the change request, which also identifies the rollout.
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        owner:
          type: string
          example: platform/production
          description: The name of the project in `projectId`. Set only if you have no role there, but one in a project that links the configs. You then see only your own apps, and cannot read the change request.
        title:
          type: string
          example: Raise the limit
        keys:
          example:
            - limits
          type: array
          items:
            type: string
        state:
          type: string
          enum:
            - running
            - paused
            - finished
            - halted
          example: running
        stage:
          type: integer
          minimum: 1
          example: 1
          description: The current or last stage, starting at 1.
          format: int64
        stages:
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
        ignore:
          type: array
          items:
            type: string
            enum:
              - stalls
              - outcomes
              - calls
              - probes
              - refusals
              - latency
              - reads
          example:
            - refusals
          description: The signals that neither halt nor delay the rollout, because the change affects them on purpose. With `reads`, a stage can pass although no instance has read the change.
        requireWork:
          type: boolean
          example: true
          description: Whether each stage needs 20 successful requests or jobs with the change in one app, and a restarted instance in each app that reads the change only at startup. By default, that is so if an instance counts requests or jobs, and `reads` is not ignored. The safeguards can require it whatever this says. True excludes ignoring `reads`.
        stageStartedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        stageEndsAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          description: The earliest time at which the stage can pass.
        reason:
          type: string
          nullable: true
          example: null
          description: Why the rollout was halted or finished early. May quote an instance.
        unstaged:
          type: boolean
          example: false
          description: Whether it was published immediately, because no instance could take part.
        startedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        startedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        startedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        endedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          nullable: true
        actions:
          type: array
          description: The actions currently available to you.
          items:
            type: string
            enum:
              - pause
              - resume
              - halt
              - finish
      required:
        - requestId
        - projectId
        - title
        - keys
        - state
        - stage
        - stages
        - stageStartedAt
        - stageEndsAt
        - reason
        - unstaged
        - startedAt
        - startedBy
        - startedByName
        - endedAt
        - actions
    PageOfRolloutSummaryDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/RolloutSummaryDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    StartRolloutDto:
      type: object
      properties:
        hash:
          type: string
          pattern: ^[0-9a-f]{64}$
          description: A hash of everything that an approval covers. Any edit changes it.
          example: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
        requestId:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: A change request that has stages.
        unstaged:
          type: boolean
          description: Publishes the change immediately if no connected instance can take part. Otherwise it has no effect. Defaults to `false`.
      required:
        - hash
        - requestId
    AssessmentDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The project or environment that the app reads. If omitted, it is the one that you asked about.
        consumer:
          type: string
          example: checkout/production
          description: The name of the project in `projectId`. Set only if the app reads a linked copy of a shared config.
        app:
          type: string
          example: checkout
        code:
          type: string
          enum:
            - worse
            - lost
            - failing-anyway
            - not-measured
            - few-responses
            - good
            - unread
            - pending
          example: good
        signal:
          type: string
          nullable: true
          example: responses
          description: The app's most telling signal.
        message:
          type: string
          example: 3 of 12,400 responses failed with the change, 9 of 51,000 without.
      required:
        - app
        - code
        - signal
        - message
    EvidenceCountsDto:
      type: object
      properties:
        all:
          type: integer
          minimum: 1
          example: 12400
          description: The number of events, or of seconds for `stalls` and `probes`.
          format: int64
        bad:
          type: integer
          example: 3
          description: How many of `all` were bad. Omitted for `latency`.
          format: int64
        totalMs:
          type: integer
          example: 248000
          description: The total response time. Only for `latency`.
          format: int64
      required:
        - all
    EvidencePointDto:
      type: object
      properties:
        seconds:
          type: number
          example: 35
          description: The time since the `startedAt` of the rollout.
          format: double
        with:
          type: number
          nullable: true
          example: 0.01
          description: The bad share (for `latency`, the mean in milliseconds) of the instances with the change since the previous point, or null if nothing was counted. After a halt, it describes the instances that had the change.
          format: double
        without:
          type: number
          nullable: true
          example: 0.01
          description: Like `with`, for the instances without the change.
          format: double
      required:
        - seconds
        - with
        - without
    EvidenceDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The project or environment that the app reads. If omitted, it is the one that you asked about.
        consumer:
          type: string
          example: checkout/production
          description: The name of the project in `projectId`. Set only if the app reads a linked copy of a shared config.
        app:
          type: string
          example: checkout
        signal:
          type: string
          example: responses
          description: "`responses`, `stalls`, `calls`, `probes`, `refusals`, `latency`, or `outcomes:` and its name."
        with:
          nullable: true
          description: The counts of instances while they had the change, in all stages.
          allOf:
            - $ref: "#/components/schemas/EvidenceCountsDto"
        without:
          nullable: true
          description: The counts of the other instances during the rollout.
          allOf:
            - $ref: "#/components/schemas/EvidenceCountsDto"
        before:
          nullable: true
          description: The counts of up to ten minutes before the rollout.
          allOf:
            - $ref: "#/components/schemas/EvidenceCountsDto"
        finding:
          type: string
          enum:
            - worse
            - failing-anyway
            - ignored
          example: worse
          description: Omitted if nothing stands out.
        series:
          description: The signal over time. Only the first 10 rows have it, and only with `series=true`.
          type: array
          items:
            $ref: "#/components/schemas/EvidencePointDto"
      required:
        - app
        - signal
        - with
        - without
        - before
    RecoveryDto:
      type: object
      properties:
        state:
          type: string
          enum:
            - watching
            - recovered
            - failing
            - unknown
          example: recovered
          description: Stops changing two minutes after the halt, or ten if the instances restart in turns.
        seconds:
          type: integer
          nullable: true
          example: 5
          description: The time from the halt until all former holders worked again. Null unless `state` is `recovered`.
          format: int64
        failing:
          example:
            - checkout/checkout-7d9f
          description: Up to 50 former holders that still fail or hang, as `app/instance`.
          type: array
          items:
            type: string
        gone:
          example:
            - checkout/checkout-7d9f
          description: Up to 50 former holders that are not connected.
          type: array
          items:
            type: string
        needRestart:
          example:
            - checkout/checkout-7d9f
          description: Up to 50 former holders that read the change at startup, and use it until they are restarted.
          type: array
          items:
            type: string
        final:
          type: boolean
          example: false
          description: Whether the watch has ended. If so, the other fields describe its end, and not the present.
        message:
          type: string
          example: Recovered within 5 s.
      required:
        - state
        - seconds
        - failing
        - gone
        - message
    UntriedDto:
      type: object
      properties:
        code:
          type: string
          enum:
            - lost
            - unhealthy
            - unread
            - short-lived
            - bystanders
            - few-responses
            - no-stall-data
            - not-measured
            - stopped-working
            - failing-before
            - no-baseline
            - idle-consumers
            - absent-consumers
          example: unread
        apps:
          example:
            - billing
          type: array
          items:
            type: string
        message:
          type: string
          example: "Never read the change: billing."
      required:
        - code
        - apps
        - message
    RolloutInstanceDto:
      type: object
      properties:
        instance:
          type: string
          example: checkout-7d9f
        state:
          type: string
          enum:
            - rejected
            - silent
            - candidate
            - healthy
            - former
            - value
          example: healthy
          description: "`value`: uses the published values. `candidate`: picked, but has not proved healthy. `silent`: crashed, hangs or is cut off. `healthy`: runs with the candidates; `evidence` shows how well. `former`: held the candidates of a rollout that has ended."
      required:
        - instance
        - state
    RolloutAppDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The project or environment that the app reads. If omitted, it is the one that you asked about.
        consumer:
          type: string
          example: checkout/production
          description: The name of the project in `projectId`. Set only if the app reads a linked copy of a shared config.
        app:
          type: string
          example: checkout
        total:
          type: integer
          example: 20
          description: The instances that take part. After the end, only the former holders.
          format: int64
        holders:
          type: integer
          example: 2
          description: The instances that were picked for the candidates.
          format: int64
        instances:
          description: At most 500, by name. Instances in trouble are never left out first.
          type: array
          items:
            $ref: "#/components/schemas/RolloutInstanceDto"
        mayKeepAddedFields:
          type: boolean
          example: true
          description: Present if the app uses the Java SDK. After a halt, Spring can keep a field that the change added.
      required:
        - app
        - total
        - holders
        - instances
    BystanderDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The project or environment that the app reads. If omitted, it is the one that you asked about.
        consumer:
          type: string
          example: checkout/production
          description: The name of the project in `projectId`. Set only if the app reads a linked copy of a shared config.
        app:
          type: string
          example: billing
        instance:
          type: string
          example: billing-0
      required:
        - app
        - instance
    CheckResultDto:
      type: object
      properties:
        at:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        stage:
          type: integer
          minimum: 1
          example: 1
          format: int64
        outcome:
          type: string
          enum:
            - good
            - bad
            - unknown
          example: good
        value:
          type: number
          nullable: true
          example: 0.01
          description: The worst value of all series, if it is finite.
          format: double
        detail:
          type: string
          example: 0.01 is within the bounds.
      required:
        - at
        - stage
        - outcome
        - value
        - detail
    RolloutCheckDto:
      type: object
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: error rate
        query:
          type: string
          maxLength: 2000
          example: sum by (pod) (rate(http_errors_total{pod=~"$holders"}[4m]) or 0 * rate(http_requests_total{pod=~"$holders"}[4m]))
          description: A PromQL query. `$holders` becomes a regular expression of the instances that use the candidates.
        max:
          type: number
          example: 0.05
          description: The highest good value. Specify `max`, `min` or both.
          format: double
        min:
          type: number
          description: The lowest good value.
          format: double
        sentQuery:
          type: string
          nullable: true
          example: null
          description: The latest query as it was sent.
        results:
          description: The latest results, oldest first. Empty once the rollout has ended.
          type: array
          items:
            $ref: "#/components/schemas/CheckResultDto"
      required:
        - name
        - query
        - sentQuery
        - results
    RolloutEventDto:
      type: object
      properties:
        index:
          type: integer
          example: 42
          format: int64
        type:
          type: string
          enum:
            - started
            - advanced
            - paused
            - resumed
            - halted
            - finished
          example: started
        at:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        actorId:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        actorName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        stage:
          type: integer
          minimum: 1
          example: 1
          format: int64
        reason:
          type: string
          nullable: true
          example: null
      required:
        - index
        - type
        - at
        - actorId
        - actorName
        - stage
        - reason
    RolloutDto:
      type: object
      properties:
        requestId:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The ID of the change request, which also identifies the rollout.
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        owner:
          type: string
          example: platform/production
          description: The name of the project in `projectId`. Set only if you have no role there, but one in a project that links the configs. You then see only your own apps, and cannot read the change request.
        title:
          type: string
          example: Raise the limit
        keys:
          example:
            - limits
          type: array
          items:
            type: string
        state:
          type: string
          enum:
            - running
            - paused
            - finished
            - halted
          example: running
        stage:
          type: integer
          minimum: 1
          example: 1
          description: The current or last stage, starting at 1.
          format: int64
        stages:
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
        ignore:
          type: array
          items:
            type: string
            enum:
              - stalls
              - outcomes
              - calls
              - probes
              - refusals
              - latency
              - reads
          example:
            - refusals
          description: The signals that neither halt nor delay the rollout, because the change affects them on purpose. With `reads`, a stage can pass although no instance has read the change.
        requireWork:
          type: boolean
          example: true
          description: Whether each stage needs 20 successful requests or jobs with the change in one app, and a restarted instance in each app that reads the change only at startup. By default, that is so if an instance counts requests or jobs, and `reads` is not ignored. The safeguards can require it whatever this says. True excludes ignoring `reads`.
        stageStartedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        stageEndsAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          description: The earliest time at which the stage can pass.
        reason:
          type: string
          nullable: true
          example: null
          description: Why the rollout was halted or finished early. May quote an instance.
        unstaged:
          type: boolean
          example: false
          description: Whether it was published immediately, because no instance could take part.
        startedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        startedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        startedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        endedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          nullable: true
        actions:
          type: array
          description: The actions currently available to you.
          items:
            type: string
            enum:
              - pause
              - resume
              - halt
              - finish
        waitingFor:
          type: string
          nullable: true
          example: null
          description: Why the current stage has not passed yet.
        waitingCause:
          type: string
          nullable: true
          example: null
          description: The kind of `waitingFor`, such as `time`, `pause`, `no-reader`, `restart`, `no-work` or `gap` (reports may be missing). `finding` and `no-holder` mean that the change is under suspicion.
        haltsAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          nullable: true
          description: When the rollout halts if nothing changes, if that is known.
        assessments:
          description: What is known about each app, the most urgent first.
          type: array
          items:
            $ref: "#/components/schemas/AssessmentDto"
        evidence:
          description: Up to 100 signals of the apps, the most important first.
          type: array
          items:
            $ref: "#/components/schemas/EvidenceDto"
        recovery:
          nullable: true
          description: Whether the former holders work again after a halt.
          allOf:
            - $ref: "#/components/schemas/RecoveryDto"
        spared:
          type: integer
          nullable: true
          example: 18
          description: After a halt, the instances that never got the change.
          format: int64
        reasonQuotesInstance:
          type: boolean
          example: false
          description: Whether `reason` contains text from an instance, which anyone with an API key can choose.
        earlierReason:
          type: string
          nullable: true
          example: null
          description: Why the previous attempt of this change request was halted.
        untried:
          description: What the rollout has not shown to be safe. Empty unless it has finished.
          type: array
          items:
            $ref: "#/components/schemas/UntriedDto"
        untested:
          type: string
          nullable: true
          example: null
          description: Why a finished rollout has published its change untested. Null if it was tested, or has not finished.
        apps:
          type: array
          items:
            $ref: "#/components/schemas/RolloutAppDto"
        bystanders:
          description: Up to 500 connected instances that cannot take part. They switch together when the rollout finishes.
          type: array
          items:
            $ref: "#/components/schemas/BystanderDto"
        bystanderCount:
          type: integer
          example: 0
          format: int64
        checks:
          type: array
          items:
            $ref: "#/components/schemas/RolloutCheckDto"
        events:
          description: The last 100 steps of all attempts, oldest first.
          type: array
          items:
            $ref: "#/components/schemas/RolloutEventDto"
      required:
        - requestId
        - projectId
        - title
        - keys
        - state
        - stage
        - stages
        - stageStartedAt
        - stageEndsAt
        - reason
        - unstaged
        - startedAt
        - startedBy
        - startedByName
        - endedAt
        - actions
        - waitingFor
        - waitingCause
        - haltsAt
        - assessments
        - evidence
        - recovery
        - spared
        - earlierReason
        - untried
        - apps
        - bystanders
        - bystanderCount
        - checks
        - events
    ControlRolloutDto:
      type: object
      properties:
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
    FinishRolloutDto:
      type: object
      properties:
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        emergency:
          type: string
          maxLength: 500
          example: Checkout is down.
          description: The reason for bypassing approval in a protected project. The change stays flagged for all project members until another user acknowledges it.
    SafeguardsDto:
      type: object
      properties:
        stages:
          nullable: true
          description: If set, updates need a rollout that is at least as cautious. Undo within the window and emergencies do not.
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
        checks:
          description: The checks that every rollout of the project runs, in addition to its own.
          type: array
          items:
            $ref: "#/components/schemas/PrometheusCheckDto"
        sizeGuard:
          type: boolean
          example: false
          description: Rejects a change without `confirm` if a list, object or text of ten or more entries or lines loses over half of them or doubles.
        requireWork:
          type: boolean
          example: false
          description: Whether every rollout of the project runs with `requireWork`.
        defaultStages:
          description: "The stages to propose for a rollout: the required ones, if there are any."
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
        canMakeEmergency:
          type: boolean
          example: true
          description: Whether the caller may make emergency changes in the project.
      required:
        - stages
        - checks
        - sizeGuard
        - defaultStages
        - canMakeEmergency
    SetSafeguardsDto:
      type: object
      properties:
        tightenOnly:
          type: boolean
          example: true
          description: Reject the request if it would weaken any setting. Set it when you send the same settings to several projects.
        dryRun:
          type: boolean
          example: false
          description: Check the request without changing anything.
        stages:
          nullable: true
          minItems: 1
          maxItems: 10
          description: If set, updates need a rollout that is at least as cautious. Undo within the window and emergencies do not.
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
          x-omitempty: true
        checks:
          maxItems: 10
          description: The checks that every rollout of the project runs, in addition to its own.
          type: array
          items:
            $ref: "#/components/schemas/PrometheusCheckDto"
          x-nullable: true
        sizeGuard:
          type: boolean
          example: false
          description: Rejects a change without `confirm` if a list, object or text of ten or more entries or lines loses over half of them or doubles.
        requireWork:
          type: boolean
          example: false
          description: Whether every rollout of the project runs with `requireWork`.
    BlockedScheduleDto:
      type: object
      properties:
        id:
          type: string
          example: 3f2a9c1e-5f0e-4f52-9b2e-3a4f1f1b7c11
          description: The ID of the change request.
        title:
          type: string
          example: Start the sale
      required:
        - id
        - title
    UpdatedSafeguardsDto:
      type: object
      properties:
        stages:
          nullable: true
          description: If set, updates need a rollout that is at least as cautious. Undo within the window and emergencies do not.
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
        checks:
          description: The checks that every rollout of the project runs, in addition to its own.
          type: array
          items:
            $ref: "#/components/schemas/PrometheusCheckDto"
        sizeGuard:
          type: boolean
          example: false
          description: Rejects a change without `confirm` if a list, object or text of ten or more entries or lines loses over half of them or doubles.
        requireWork:
          type: boolean
          example: false
          description: Whether every rollout of the project runs with `requireWork`.
        defaultStages:
          description: "The stages to propose for a rollout: the required ones, if there are any."
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
        canMakeEmergency:
          type: boolean
          example: true
          description: Whether the caller may make emergency changes in the project.
        blockedSchedules:
          description: The scheduled change requests that the safeguards would reject now. Unless edited, they will fail. Empty in a dry run.
          type: array
          items:
            $ref: "#/components/schemas/BlockedScheduleDto"
      required:
        - stages
        - checks
        - sizeGuard
        - defaultStages
        - canMakeEmergency
        - blockedSchedules
    TurnAskDto:
      type: object
      properties:
        app:
          type: string
          minLength: 1
          maxLength: 64
          example: checkout
        instance:
          type: string
          minLength: 1
          maxLength: 64
          example: checkout-7d9f
          description: Identifies this instance among the instances of the service.
        client:
          type: string
          maxLength: 64
          description: A random value that distinguishes instances with the same name. Must match the stream's X-Config-Client header.
        command:
          type: string
          maxLength: 64
          example: 5e1d7c0a9b3f2e48
          description: Equal for instances that run the same program, such as a hash of the command line.
        index:
          type: integer
          format: int64
          minimum: 0
          example: 42
          description: The log index of the published values, or 0 if it is unknown.
        candidates:
          maxItems: 200
          description: The candidates among the values.
          type: array
          items:
            $ref: "#/components/schemas/HeldCandidateDto"
          x-nullable: true
        keys:
          maxItems: 200
          example:
            - env
          description: The configs whose value differs from the one that the service runs with.
          type: array
          items:
            type: string
        maxUnavailable:
          type: string
          pattern: ^(?:[1-9][0-9]{0,5}|(?:[1-9][0-9]?|100)%)$
          example: 25%
          description: How many of the app's instances may restart at a time. A percentage is rounded down, to at least one.
        runningIndex:
          type: integer
          minimum: 0
          example: 40
          description: The log index up to which the running service has all changes.
          format: int64
        dropsCandidate:
          type: boolean
          description: True if the service runs with a candidate that has been withdrawn.
        exits:
          type: boolean
          description: True if the client's own process exits in order to restart.
        unready:
          type: boolean
          description: True if the service is not ready, so that its restart costs no capacity.
      required:
        - app
        - instance
        - command
        - index
        - keys
        - maxUnavailable
    TurnDto:
      type: object
      properties:
        status:
          type: string
          enum:
            - granted
            - waiting
            - stopped
          example: granted
          description: Ask again unless it is `granted`. With `stopped`, an earlier restart, or the work after it, has failed.
        drain:
          type: boolean
          description: "With a turn: whether to stop taking traffic for a while before the restart."
      required:
        - status
    RestartFailureDto:
      type: object
      properties:
        kind:
          type: string
          enum:
            - exit
            - unhealthy
            - reload
            - start
          example: exit
        exitCode:
          type: integer
          example: 1
          format: int64
      required:
        - kind
    TurnResultDto:
      type: object
      properties:
        app:
          type: string
          minLength: 1
          maxLength: 64
          example: checkout
        instance:
          type: string
          minLength: 1
          maxLength: 64
          example: checkout-7d9f
          description: Identifies this instance among the instances of the service.
        client:
          type: string
          maxLength: 64
          description: A random value that distinguishes instances with the same name. Must match the stream's X-Config-Client header.
        command:
          type: string
          maxLength: 64
          example: 5e1d7c0a9b3f2e48
          description: Equal for instances that run the same program, such as a hash of the command line.
        index:
          type: integer
          format: int64
          minimum: 0
          example: 42
          description: The log index of the published values, or 0 if it is unknown.
        candidates:
          maxItems: 200
          description: The candidates among the values.
          type: array
          items:
            $ref: "#/components/schemas/HeldCandidateDto"
          x-nullable: true
        result:
          type: string
          enum:
            - healthy
            - failed
            - skipped
          example: healthy
          description: "`skipped` gives a turn back without a restart."
        failure:
          description: Required if the result is `failed`.
          allOf:
            - $ref: "#/components/schemas/RestartFailureDto"
        serviceUptimeMs:
          type: integer
          minimum: 0
          example: 8000
          description: The time since the service was last started or reloaded.
          format: int64
      required:
        - app
        - instance
        - command
        - index
        - result
    NamedTeamDto:
      type: object
      properties:
        id:
          type: string
          example: 3b9d6c1a-2e4f-4a7b-8c5d-6e1f0a9b7c33
        name:
          type: string
          example: payments
      required:
        - id
        - name
    ProtectionDto:
      type: object
      properties:
        approvals:
          type: integer
          minimum: 0
          maximum: 5
          example: 1
          description: The number of approvals that a change needs from users other than its authors. 0 if the project is not protected.
          format: int64
        undoHours:
          type: integer
          example: 24
          description: The number of hours during which a config's last change can be undone without approval.
          format: int64
        emergency:
          type: string
          enum:
            - admin
            - editor
            - nobody
          example: admin
          description: The minimum role that can make emergency changes without approval.
        secrets:
          type: boolean
          example: true
          description: Present if approvals and required stages also apply to secrets.
        approvers:
          example:
            - group:sre
          description: Present if only these users (`user:ID`), teams (`team:ID`) and SSO groups (`group:NAME`) can review changes.
          type: array
          items:
            type: string
        approverTeams:
          description: The names of the teams in `approvers`, if it has any.
          type: array
          items:
            $ref: "#/components/schemas/NamedTeamDto"
      required:
        - approvals
        - undoHours
        - emergency
    SetProtectionDto:
      type: object
      properties:
        tightenOnly:
          type: boolean
          example: true
          description: Reject the request if it would weaken any setting. Set it when you send the same settings to several projects.
        dryRun:
          type: boolean
          example: false
          description: Check the request without changing anything.
        approvals:
          type: integer
          minimum: 1
          maximum: 5
          example: 1
          format: int64
        undoHours:
          type: integer
          minimum: 0
          maximum: 720
          example: 24
          description: If omitted, it keeps its value, or is 24 for a new protection.
          format: int64
        emergency:
          type: string
          enum:
            - admin
            - editor
            - nobody
          example: admin
          description: If omitted, it keeps its value, or is `admin` for a new protection.
        secrets:
          type: boolean
          description: Whether approvals and required stages also apply to secrets. If omitted, a new protection covers them, and an existing one keeps its setting.
        approvers:
          maxItems: 50
          example:
            - group:sre
          description: "The only users, teams and SSO groups that can review changes: email addresses, `user:ID`, `team:ID`, `team:NAME` or `group:NAME`. An empty list lets everyone with the role review. Unchanged if omitted."
          type: array
          items:
            type: string
          x-nullable: true
        approverTeams:
          description: Ignored, so that you can send back what you read.
          type: array
          items:
            $ref: "#/components/schemas/NamedTeamDto"
          x-nullable: true
      required:
        - approvals
    PersonDto:
      type: object
      properties:
        id:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        name:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
      required:
        - id
        - name
    ReplacingChangeDto:
      type: object
      properties:
        index:
          type: integer
          example: 42
          description: The log index of the change.
          format: int64
        at:
          type: string
          format: date-time
          example: 2026-01-31T09:00:00+01:00
        title:
          type: string
          nullable: true
          example: "Extend: Sale"
          description: Null for a single-config change.
        requestId:
          type: string
          nullable: true
          example: null
          description: The change request that it published, if any.
      required:
        - index
        - at
        - title
        - requestId
    ProjectApprovalsDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        needed:
          type: integer
          example: 2
          description: The number of approvals that the project requires.
          format: int64
        missing:
          type: integer
          example: 1
          description: The number of approvals that the project still lacks.
          format: int64
        approvals:
          description: The users whose approval counts for the project.
          type: array
          items:
            $ref: "#/components/schemas/PersonDto"
      required:
        - projectId
        - needed
        - missing
        - approvals
    ApprovalProgressDto:
      type: object
      properties:
        projects:
          type: integer
          example: 25
          description: The number of projects that require approvals.
          format: int64
        approvedProjects:
          type: integer
          example: 15
          description: The number of those that have all their approvals.
          format: int64
        needsOnlyYou:
          type: boolean
          example: false
          description: Whether your approval is the only one that is still missing.
      required:
        - projects
        - approvedProjects
        - needsOnlyYou
    RequestRolloutDto:
      type: object
      properties:
        state:
          type: string
          enum:
            - running
            - paused
            - halted
          example: running
        reason:
          type: string
          nullable: true
          example: null
          description: Why the rollout was halted.
      required:
        - state
        - reason
    RequestDto:
      type: object
      properties:
        id:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The ID of the change request, and of its changeset once published. A rotation has no changeset.
        title:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Raise the limit
        state:
          type: string
          enum:
            - open
            - approved
            - rejected
            - failed
            - published
            - ended
            - withdrawn
          example: open
          description: A temporary change is `published` while it owns a value, `ended` afterwards, and `failed` while its expiry cannot restore a value. In that last case `isLive` is true.
        isLive:
          type: boolean
          example: false
          description: Whether it is a temporary change that services still read values of.
        hash:
          type: string
          pattern: ^[0-9a-f]{64}$
          description: A hash of everything that an approval covers. Any edit changes it.
          example: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
        projectIds:
          example:
            - 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The affected projects that you can access.
          type: array
          items:
            type: string
        authors:
          description: The user who opened it, and co-authors who have a role in one of its projects.
          type: array
          items:
            $ref: "#/components/schemas/PersonDto"
        approvals:
          description: The users who have approved the current version.
          type: array
          items:
            $ref: "#/components/schemas/PersonDto"
        rejectedBy:
          description: Present while the change request is rejected.
          allOf:
            - $ref: "#/components/schemas/PersonDto"
        withdrawnBy:
          description: Present if a user withdrew the change request.
          allOf:
            - $ref: "#/components/schemas/PersonDto"
        replacedBy:
          description: Present if a temporary change ended without expiring, because this later change extended its last values, made them permanent or overwrote them. Services may still read those values.
          allOf:
            - $ref: "#/components/schemas/ReplacingChangeDto"
        commentCount:
          type: integer
          example: 2
          description: Present if it has comments that you can read.
          format: int64
        approvalsNeeded:
          type: integer
          example: 1
          description: The number of approvals required. It grows if approvals count for only some of the projects.
          format: int64
        projectApprovals:
          description: The approvals of each affected project that you can access. Empty once the change request is closed.
          type: array
          items:
            $ref: "#/components/schemas/ProjectApprovalsDto"
        approvalProgress:
          description: Present until it is published, if several projects require approvals, including those that you cannot access. Show it instead of `approvalsNeeded`, which is then only a lower bound.
          allOf:
            - $ref: "#/components/schemas/ApprovalProgressDto"
        publishAt:
          type: string
          format: date-time
          example: 2026-01-31T09:00:00+01:00
          nullable: true
        until:
          type: string
          format: date-time
          example: 2026-01-31T09:00:00+01:00
          nullable: true
        timeZone:
          type: string
          nullable: true
          example: Europe/Berlin
        publishOnApproval:
          type: boolean
          example: false
          description: Whether the last required approval also publishes the change request.
        confirm:
          type: boolean
          example: true
          description: Present if the author confirmed the change for the size guard.
        stages:
          description: Present if the change is rolled out in stages.
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
        checks:
          description: Present together with `stages`.
          type: array
          items:
            $ref: "#/components/schemas/PrometheusCheckDto"
        ignore:
          type: array
          items:
            type: string
            enum:
              - stalls
              - outcomes
              - calls
              - probes
              - refusals
              - latency
              - reads
          example:
            - refusals
          description: The signals that neither halt nor delay the rollout, because the change affects them on purpose. With `reads`, a stage can pass although no instance has read the change.
        requireWork:
          type: boolean
          example: true
          description: Whether each stage needs 20 successful requests or jobs with the change in one app, and a restarted instance in each app that reads the change only at startup. By default, that is so if an instance counts requests or jobs, and `reads` is not ignored. The safeguards can require it whatever this says. True excludes ignoring `reads`.
        rollout:
          description: Present from the start of its rollout until the change request is published, edited or withdrawn.
          allOf:
            - $ref: "#/components/schemas/RequestRolloutDto"
        reverts:
          type: integer
          nullable: true
          example: null
          description: The log index of the change that it undoes.
          format: int64
        emergency:
          type: string
          nullable: true
          example: null
          description: The reason for bypassing approval, if this is an emergency change.
        problem:
          type: string
          nullable: true
          example: null
          description: The reason why the change request cannot be published now.
        isBehind:
          type: boolean
          example: false
          description: Whether a config has changed since the change request was written. Use `update` to rebase it.
        isInvalid:
          type: boolean
          example: true
          description: Present in lists if a changed schema or secret keeps it from being published. The `errors` of its items have the details.
        needsAuthor:
          type: boolean
          example: true
          description: Present if its author can no longer make the change. Another editor can reopen it as their own.
        isPastExpiry:
          type: boolean
          example: true
          description: Present if `until` has passed before the change was published. It needs an edit, not an approval.
        failure:
          type: string
          example: "It was not published automatically. The reason at that time: It needs one more approval."
          description: Why the server has not published it. Present if `state` is `failed`, but `problem` is null by now.
        hasConflict:
          type: boolean
          example: true
          description: Present if a patch no longer applies to its config, or a rotation is outdated, which `update` cannot resolve.
        isSuperseded:
          type: boolean
          example: true
          description: Present if its rollout was halted, and later changes have set all of its fields. It needs no action, but repeating its values remains a risk.
        reopenedAs:
          type: string
          example: 9d2c7b1a-6e4f-4a38-b5d0-7f1e3c8a2b64
          description: The ID of the copy. Present if the change request was withdrawn by reopening it.
        isSeen:
          type: boolean
          example: true
          description: False for an emergency change that has not been acknowledged yet.
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        isOpenedWithToken:
          type: boolean
          example: true
          description: Set if an API token of `createdBy` opened it. Anyone who holds that token may be the real author. Absent once the change request is closed.
        actions:
          type: array
          description: The actions currently available to you.
          items:
            type: string
            enum:
              - approve
              - reject
              - edit
              - withdraw
              - update
              - publish
              - seen
              - expire
              - reopen
              - start
      required:
        - id
        - title
        - state
        - isLive
        - hash
        - projectIds
        - authors
        - approvals
        - approvalsNeeded
        - projectApprovals
        - publishAt
        - until
        - timeZone
        - publishOnApproval
        - reverts
        - emergency
        - problem
        - isBehind
        - isSeen
        - createdAt
        - createdBy
        - createdByName
        - actions
    PageOfRequestDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/RequestDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    JsonPatchOperationDto:
      type: object
      properties:
        op:
          type: string
          enum:
            - add
            - replace
            - remove
            - test
          example: replace
        path:
          type: string
          example: /discount
          description: A JSON Pointer into the stored content.
        value:
          example: 20
          description: Required, except for `remove`.
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
      required:
        - op
        - path
    ChangesetItemRequestDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        operation:
          type: string
          enum:
            - create
            - update
            - rollback
            - delete
            - patch
          example: update
        content:
          description: The new content. Required for `create` and `update`.
          example:
            host: db.internal
            port: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        patch:
          minItems: 1
          maxItems: 1000
          description: A JSON Patch (RFC 6902). Required for `patch`. It is applied to the content that the config has when the change is published, so it needs no `expectedVersion`. It takes over any temporary values that it names. A single operation that replaces the text of a text config by another writes only the lines that differ; in a change request, they are merged with later edits of other lines.
          type: array
          items:
            $ref: "#/components/schemas/JsonPatchOperationDto"
          x-nullable: true
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
          description: The schema to validate against. Required for `create`. For `update`, switches the config to this schema.
        targetVersion:
          type: integer
          minimum: 1
          example: 1
          description: The version to roll back to. Required for `rollback`.
          format: int64
        expectedVersion:
          type: integer
          minimum: 1
          maximum: 2147483647
          example: 3
          description: Only apply the change if this is the current version. If-Match does the same with an ETag. If you send both, both must match.
          format: int64
        baseVersion:
          type: integer
          minimum: 1
          example: 2
          nullable: true
          description: Environments only. The version of the base project's config that this value is based on, as returned by a restore preview, or null for none. If omitted, the base version is unchanged.
          format: int64
          x-omitempty: true
        follows:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
          description: For an update in an environment, the ID of its base project. If another item updates the base project's config, the version that it creates becomes the `baseVersion` of this item. Otherwise this has no effect.
      required:
        - projectId
        - key
        - operation
    IncludedOverrideDto:
      type: object
      properties:
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        pointer:
          type: string
          example: /newCheckout
          description: Includes the overrides at or below this JSON Pointer.
        expectedVersion:
          type: integer
          minimum: 1
          example: 3
          description: The source's version of the config. Fails with `version-conflict` if it has changed since.
          format: int64
      required:
        - key
        - pointer
    ExpectedConfigDto:
      type: object
      properties:
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        baseVersion:
          type: integer
          minimum: 1
          example: 3
          description: The version of the base project's config to promote.
          format: int64
        previousVersion:
          type: integer
          minimum: 1
          example: 2
          nullable: true
          description: The environment's current version of the config, or null if it has none.
          format: int64
      required:
        - key
        - baseVersion
        - previousVersion
    RequestedPromotionDto:
      type: object
      properties:
        include:
          minItems: 1
          maxItems: 60
          description: Overrides of the `from` environment to take along. In one changeset, each moves into the base project, stops being an override, and is promoted. The source must be on the newest base version of the config. Requires the role and the approval of all three projects.
          type: array
          items:
            $ref: "#/components/schemas/IncludedOverrideDto"
          x-nullable: true
        mergeText:
          type: boolean
          description: Merges the base's changed lines into texts that the environment has edited. Defaults to `true`.
        keepConflicts:
          type: boolean
          description: Like `mergeText`, but resolves conflicts by keeping the environment's lines.
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The ID of the environment to promote to.
        from:
          type: string
          example: staging
          description: The sibling environment to promote from. Defaults to the base project.
        keys:
          description: The keys to promote. Defaults to all configs.
          type: array
          items:
            type: string
          x-nullable: true
        expected:
          description: Promotes only these items of a dry run.
          type: array
          items:
            $ref: "#/components/schemas/ExpectedConfigDto"
          x-nullable: true
      required:
        - projectId
    CreateRequestDto:
      type: object
      properties:
        publishAt:
          type: string
          format: date-time
          example: 2026-01-31T09:00:00+01:00
          nullable: true
          description: Schedules the change to be published at this time, provided that it is approved by then.
          x-omitempty: true
        until:
          type: string
          format: date-time
          example: 2026-01-31T09:00:00+01:00
          nullable: true
          description: Makes the change temporary. It is reverted at this time.
          x-omitempty: true
        timeZone:
          type: string
          nullable: true
          example: Europe/Berlin
          description: The IANA time zone in which the times were entered. Used only for display.
          x-omitempty: true
        title:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Raise the limit
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        items:
          minItems: 1
          maxItems: 200
          description: The changes, in the same format as a changeset. Specify either `items` or `promotion`.
          type: array
          items:
            $ref: "#/components/schemas/ChangesetItemRequestDto"
          x-nullable: true
        promotion:
          description: Uses the changes that this promotion would currently make.
          allOf:
            - $ref: "#/components/schemas/RequestedPromotionDto"
        authors:
          example:
            - ada@example.com
          description: The email addresses of co-authors, such as commit authors. Like you, they cannot approve the change request.
          type: array
          items:
            type: string
          x-nullable: true
        source:
          type: string
          maxLength: 200
          example: git main
          description: Identifies the origin, such as a Git branch. Any open change request of yours with the same source is withdrawn and replaced by this one.
        reverts:
          oneOf:
            - type: integer
              minimum: 1
              format: int64
            - type: string
          example: 42
          description: The log index or changeset ID of the change that the items undo. Each item must equal the one that `POST /v1/activity/{index}/undo` returns. The undo then also ends or restores the temporary changes involved.
        isRollback:
          type: boolean
          description: Whether the items restore an earlier state, as those of a restoration do. Their risks are then only reported, so that nothing delays a recovery, and they may use up to twice the memory budget. It skips required stages only for the items of a `lastGood` restoration.
        publishOnApproval:
          type: boolean
          description: Publishes the change request, or starts its rollout, as soon as it has its approvals, or immediately if it needs none. Has no effect together with `publishAt`. A temporary change that needs no approval is published immediately unless this is false.
        confirm:
          type: boolean
          description: If true, confirms a change that the size guard would otherwise reject as suspicious.
        stages:
          nullable: true
          minItems: 1
          maxItems: 10
          description: Rolls the change out in these stages instead of publishing it at once. See POST /v1/rollouts.
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
          x-omitempty: true
        checks:
          maxItems: 10
          description: Prometheus queries that must stay within their bounds during the rollout. Requires `stages`.
          type: array
          items:
            $ref: "#/components/schemas/PrometheusCheckDto"
          x-nullable: true
        ignore:
          type: array
          items:
            type: string
            enum:
              - stalls
              - outcomes
              - calls
              - probes
              - refusals
              - latency
              - reads
          example:
            - refusals
          description: The signals that neither halt nor delay the rollout, because the change affects them on purpose. With `reads`, a stage can pass although no instance has read the change.
          x-nullable: true
        requireWork:
          type: boolean
          example: true
          description: Whether each stage needs 20 successful requests or jobs with the change in one app, and a restarted instance in each app that reads the change only at startup. By default, that is so if an instance counts requests or jobs, and `reads` is not ignored. The safeguards can require it whatever this says. True excludes ignoring `reads`.
          nullable: true
          x-omitempty: true
      required:
        - title
    OwnedValuesDto:
      type: object
      properties:
        paths:
          nullable: true
          example:
            - /discount
          description: JSON Pointers into `currentVersion`. A patch that names them takes the values over. A removed field has its former path, a removed list entry that of its list, and the whole config an empty one. Null if there are too many to list, or if the change owns lines of a text that other temporary changes share.
          type: array
          items:
            type: string
        schema:
          type: boolean
          example: false
          description: Whether the expiry also restores the earlier schema.
      required:
        - paths
        - schema
    RequestItemDto:
      type: object
      properties:
        contentRemoved:
          type: string
          enum:
            - pruned
            - erased
          description: Present if a content that this item needs was pruned or erased. `changes` is then empty, `content` is null and `patch` is omitted.
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        operation:
          type: string
          enum:
            - create
            - update
            - rollback
            - delete
          example: update
        expectedVersion:
          type: integer
          minimum: 0
          example: 3
          description: The version that the item is based on, or 0 if the config did not exist.
          format: int64
        currentVersion:
          type: integer
          minimum: 0
          example: 3
          description: The current version of the config, ignoring versions created by secret rotations.
          format: int64
        previousSchema:
          nullable: true
          description: The schema before the change, or null if the config did not exist.
          allOf:
            - $ref: "#/components/schemas/NamedSchemaDto"
        schema:
          nullable: true
          description: The schema that the content is validated against, or null for a deletion.
          allOf:
            - $ref: "#/components/schemas/NamedSchemaDto"
        content:
          description: The proposed content, or null for a deletion.
          example:
            host: db.internal
            port: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        patch:
          minItems: 1
          maxItems: 1000
          description: Present if the item is a patch. Until it is published, `content` and `changes` show its effect on the current version.
          type: array
          items:
            $ref: "#/components/schemas/JsonPatchOperationDto"
        isPlainData:
          type: boolean
          example: true
          description: Present if each `$template` in `content` is plain data, which services receive unchanged. If `content` has none, this describes the content that it replaces.
        changes:
          description: The diff against `expectedVersion`.
          type: array
          items:
            $ref: "#/components/schemas/ChangeDto"
        errors:
          description: The reasons why the item cannot currently be applied. Empty if it is valid.
          type: array
          items:
            $ref: "#/components/schemas/InputErrorDto"
        owned:
          description: Present while a temporary change has something left to restore in this config.
          allOf:
            - $ref: "#/components/schemas/OwnedValuesDto"
      required:
        - projectId
        - key
        - operation
        - expectedVersion
        - currentVersion
        - previousSchema
        - schema
        - content
        - changes
        - errors
    RotationDto:
      type: object
      properties:
        name:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: db-password
        usedBy:
          example:
            - checkout
          description: The keys of the configs that use the secret now.
          type: array
          items:
            type: string
        keepPrevious:
          type: boolean
          example: true
          description: Whether publishing keeps the replaced value for an undo.
      required:
        - name
        - usedBy
        - keepPrevious
    RequestEventDto:
      type: object
      properties:
        index:
          type: integer
          example: 42
          format: int64
        type:
          type: string
          enum:
            - opened
            - edited
            - approved
            - rejected
            - withdrawn
            - published
            - failed
            - ended
            - emergency
            - seen
          example: approved
        at:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        actorId:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        actorName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        note:
          type: string
          nullable: true
          example: Looks good.
      required:
        - index
        - type
        - at
        - actorId
        - actorName
        - note
    SkippedConfigDto:
      type: object
      properties:
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        until:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          description: When the next temporary value expires.
        untilBy:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The change request that wrote that value.
      required:
        - key
        - until
        - untilBy
    UnmergedTextDto:
      type: object
      properties:
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        reason:
          type: string
          enum:
            - not-requested
            - conflict
            - not-mergeable
            - temporary
          example: conflict
        message:
          type: string
          example: nginx.conf is not promoted and stays behind base.
          description: The explanation to show.
      required:
        - key
        - reason
        - message
    LinkedConfigDto:
      type: object
      properties:
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
          description: The project that has the copy.
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        source:
          $ref: "#/components/schemas/ConfigSourceDto"
        message:
          type: string
          example: "Skipped kafka: checkout/production links it from platform/production, and only changes there reach it."
          description: The explanation to show.
      required:
        - projectId
        - key
        - source
        - message
    RequestWithChangesDto:
      type: object
      properties:
        id:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The ID of the change request, and of its changeset once published. A rotation has no changeset.
        title:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Raise the limit
        state:
          type: string
          enum:
            - open
            - approved
            - rejected
            - failed
            - published
            - ended
            - withdrawn
          example: open
          description: A temporary change is `published` while it owns a value, `ended` afterwards, and `failed` while its expiry cannot restore a value. In that last case `isLive` is true.
        isLive:
          type: boolean
          example: false
          description: Whether it is a temporary change that services still read values of.
        hash:
          type: string
          pattern: ^[0-9a-f]{64}$
          description: A hash of everything that an approval covers. Any edit changes it.
          example: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
        projectIds:
          example:
            - 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The affected projects that you can access.
          type: array
          items:
            type: string
        authors:
          description: The user who opened it, and co-authors who have a role in one of its projects.
          type: array
          items:
            $ref: "#/components/schemas/PersonDto"
        approvals:
          description: The users who have approved the current version.
          type: array
          items:
            $ref: "#/components/schemas/PersonDto"
        rejectedBy:
          description: Present while the change request is rejected.
          allOf:
            - $ref: "#/components/schemas/PersonDto"
        withdrawnBy:
          description: Present if a user withdrew the change request.
          allOf:
            - $ref: "#/components/schemas/PersonDto"
        replacedBy:
          description: Present if a temporary change ended without expiring, because this later change extended its last values, made them permanent or overwrote them. Services may still read those values.
          allOf:
            - $ref: "#/components/schemas/ReplacingChangeDto"
        commentCount:
          type: integer
          example: 2
          description: Present if it has comments that you can read.
          format: int64
        approvalsNeeded:
          type: integer
          example: 1
          description: The number of approvals required. It grows if approvals count for only some of the projects.
          format: int64
        projectApprovals:
          description: The approvals of each affected project that you can access. Empty once the change request is closed.
          type: array
          items:
            $ref: "#/components/schemas/ProjectApprovalsDto"
        approvalProgress:
          description: Present until it is published, if several projects require approvals, including those that you cannot access. Show it instead of `approvalsNeeded`, which is then only a lower bound.
          allOf:
            - $ref: "#/components/schemas/ApprovalProgressDto"
        publishAt:
          type: string
          format: date-time
          example: 2026-01-31T09:00:00+01:00
          nullable: true
        until:
          type: string
          format: date-time
          example: 2026-01-31T09:00:00+01:00
          nullable: true
        timeZone:
          type: string
          nullable: true
          example: Europe/Berlin
        publishOnApproval:
          type: boolean
          example: false
          description: Whether the last required approval also publishes the change request.
        confirm:
          type: boolean
          example: true
          description: Present if the author confirmed the change for the size guard.
        stages:
          description: Present if the change is rolled out in stages.
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
        checks:
          description: Present together with `stages`.
          type: array
          items:
            $ref: "#/components/schemas/PrometheusCheckDto"
        ignore:
          type: array
          items:
            type: string
            enum:
              - stalls
              - outcomes
              - calls
              - probes
              - refusals
              - latency
              - reads
          example:
            - refusals
          description: The signals that neither halt nor delay the rollout, because the change affects them on purpose. With `reads`, a stage can pass although no instance has read the change.
        requireWork:
          type: boolean
          example: true
          description: Whether each stage needs 20 successful requests or jobs with the change in one app, and a restarted instance in each app that reads the change only at startup. By default, that is so if an instance counts requests or jobs, and `reads` is not ignored. The safeguards can require it whatever this says. True excludes ignoring `reads`.
        rollout:
          description: Present from the start of its rollout until the change request is published, edited or withdrawn.
          allOf:
            - $ref: "#/components/schemas/RequestRolloutDto"
        reverts:
          type: integer
          nullable: true
          example: null
          description: The log index of the change that it undoes.
          format: int64
        emergency:
          type: string
          nullable: true
          example: null
          description: The reason for bypassing approval, if this is an emergency change.
        problem:
          type: string
          nullable: true
          example: null
          description: The reason why the change request cannot be published now.
        isBehind:
          type: boolean
          example: false
          description: Whether a config has changed since the change request was written. Use `update` to rebase it.
        isInvalid:
          type: boolean
          example: true
          description: Present in lists if a changed schema or secret keeps it from being published. The `errors` of its items have the details.
        needsAuthor:
          type: boolean
          example: true
          description: Present if its author can no longer make the change. Another editor can reopen it as their own.
        isPastExpiry:
          type: boolean
          example: true
          description: Present if `until` has passed before the change was published. It needs an edit, not an approval.
        failure:
          type: string
          example: "It was not published automatically. The reason at that time: It needs one more approval."
          description: Why the server has not published it. Present if `state` is `failed`, but `problem` is null by now.
        hasConflict:
          type: boolean
          example: true
          description: Present if a patch no longer applies to its config, or a rotation is outdated, which `update` cannot resolve.
        isSuperseded:
          type: boolean
          example: true
          description: Present if its rollout was halted, and later changes have set all of its fields. It needs no action, but repeating its values remains a risk.
        reopenedAs:
          type: string
          example: 9d2c7b1a-6e4f-4a38-b5d0-7f1e3c8a2b64
          description: The ID of the copy. Present if the change request was withdrawn by reopening it.
        isSeen:
          type: boolean
          example: true
          description: False for an emergency change that has not been acknowledged yet.
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        isOpenedWithToken:
          type: boolean
          example: true
          description: Set if an API token of `createdBy` opened it. Anyone who holds that token may be the real author. Absent once the change request is closed.
        actions:
          type: array
          description: The actions currently available to you.
          items:
            type: string
            enum:
              - approve
              - reject
              - edit
              - withdraw
              - update
              - publish
              - seen
              - expire
              - reopen
              - start
        note:
          type: string
          nullable: true
          example: Switch to the new payment provider.
        items:
          description: The items in projects that you can access.
          type: array
          items:
            $ref: "#/components/schemas/RequestItemDto"
        rotation:
          description: Present if it rotates a secret. `items` is then empty.
          allOf:
            - $ref: "#/components/schemas/RotationDto"
        events:
          description: The history of the change request, oldest first.
          type: array
          items:
            $ref: "#/components/schemas/RequestEventDto"
        others:
          description: If the changes did not fit in one change request, the IDs of the change requests that contain the rest.
          type: array
          items:
            type: string
        skipped:
          description: Configs that are not promoted, because they hold a temporary value in the source.
          type: array
          items:
            $ref: "#/components/schemas/SkippedConfigDto"
        unmerged:
          description: Texts that both the base project and the environment changed, and that are not promoted.
          type: array
          items:
            $ref: "#/components/schemas/UnmergedTextDto"
        linkedConfigs:
          description: The linked configs that are left out, because only their source writes them. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/LinkedConfigDto"
        warnings:
          description: Likely mistakes in a change request that is open or was just submitted, with risks first and at most 20 of each code. Omitted if there are none.
          type: array
          items:
            $ref: "#/components/schemas/WarningDto"
      required:
        - id
        - title
        - state
        - isLive
        - hash
        - projectIds
        - authors
        - approvals
        - approvalsNeeded
        - projectApprovals
        - publishAt
        - until
        - timeZone
        - publishOnApproval
        - reverts
        - emergency
        - problem
        - isBehind
        - isSeen
        - createdAt
        - createdBy
        - createdByName
        - actions
        - note
        - items
        - events
    EditRequestDto:
      type: object
      properties:
        publishAt:
          type: string
          format: date-time
          example: 2026-01-31T09:00:00+01:00
          nullable: true
          description: Schedules the change to be published at this time, provided that it is approved by then.
          x-omitempty: true
        until:
          type: string
          format: date-time
          example: 2026-01-31T09:00:00+01:00
          nullable: true
          description: Makes the change temporary. It is reverted at this time.
          x-omitempty: true
        timeZone:
          type: string
          nullable: true
          example: Europe/Berlin
          description: The IANA time zone in which the times were entered. Used only for display.
          x-omitempty: true
        title:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Raise the limit
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        items:
          minItems: 1
          maxItems: 200
          description: The changes, in the same format as a changeset. Specify either `items` or `promotion`.
          type: array
          items:
            $ref: "#/components/schemas/ChangesetItemRequestDto"
          x-nullable: true
        promotion:
          description: Uses the changes that this promotion would currently make.
          allOf:
            - $ref: "#/components/schemas/RequestedPromotionDto"
        authors:
          example:
            - ada@example.com
          description: The email addresses of co-authors, such as commit authors. Like you, they cannot approve the change request.
          type: array
          items:
            type: string
          x-nullable: true
        source:
          type: string
          maxLength: 200
          example: git main
          description: Identifies the origin, such as a Git branch. Any open change request of yours with the same source is withdrawn and replaced by this one.
        reverts:
          oneOf:
            - type: integer
              minimum: 1
              format: int64
            - type: string
          example: 42
          description: The log index or changeset ID of the change that the items undo. Each item must equal the one that `POST /v1/activity/{index}/undo` returns. The undo then also ends or restores the temporary changes involved.
        isRollback:
          type: boolean
          description: Whether the items restore an earlier state, as those of a restoration do. Their risks are then only reported, so that nothing delays a recovery, and they may use up to twice the memory budget. It skips required stages only for the items of a `lastGood` restoration.
        publishOnApproval:
          type: boolean
          description: Publishes the change request, or starts its rollout, as soon as it has its approvals, or immediately if it needs none. Has no effect together with `publishAt`. A temporary change that needs no approval is published immediately unless this is false.
        confirm:
          type: boolean
          description: If true, confirms a change that the size guard would otherwise reject as suspicious.
        stages:
          nullable: true
          minItems: 1
          maxItems: 10
          description: Rolls the change out in these stages instead of publishing it at once. See POST /v1/rollouts.
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
          x-omitempty: true
        checks:
          maxItems: 10
          description: Prometheus queries that must stay within their bounds during the rollout. Requires `stages`.
          type: array
          items:
            $ref: "#/components/schemas/PrometheusCheckDto"
          x-nullable: true
        ignore:
          type: array
          items:
            type: string
            enum:
              - stalls
              - outcomes
              - calls
              - probes
              - refusals
              - latency
              - reads
          example:
            - refusals
          description: The signals that neither halt nor delay the rollout, because the change affects them on purpose. With `reads`, a stage can pass although no instance has read the change.
          x-nullable: true
        requireWork:
          type: boolean
          example: true
          description: Whether each stage needs 20 successful requests or jobs with the change in one app, and a restarted instance in each app that reads the change only at startup. By default, that is so if an instance counts requests or jobs, and `reads` is not ignored. The safeguards can require it whatever this says. True excludes ignoring `reads`.
          nullable: true
          x-omitempty: true
        hash:
          type: string
          pattern: ^[0-9a-f]{64}$
          description: The `hash` that you read. The edit fails with `request-changed` if there has been another since.
      required:
        - title
        - hash
    DecideRequestDto:
      type: object
      properties:
        hash:
          type: string
          pattern: ^[0-9a-f]{64}$
          description: A hash of everything that an approval covers. Any edit changes it.
          example: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
      required:
        - hash
    WithdrawRequestDto:
      type: object
      properties:
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        hash:
          type: string
          pattern: ^[0-9a-f]{64}$
          description: If set, the request fails when the change request has been edited since you read this hash.
    ExpireRequestDto:
      type: object
      properties:
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        emergency:
          type: string
          maxLength: 500
          example: Checkout is down.
          description: The reason for bypassing approval in a protected project. The change stays flagged for all project members until another user acknowledges it.
        confirm:
          type: boolean
          description: If true, confirms a change that the size guard would otherwise reject as suspicious.
    ConfirmRequestDto:
      type: object
      properties:
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
    CommentDto:
      type: object
      properties:
        id:
          type: integer
          example: 43
          description: Its log index, which also orders it among the `events` of the change request.
          format: int64
        text:
          type: string
          nullable: true
          example: Has the payment team agreed to this limit?
          description: Null if the comment was deleted.
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        canDelete:
          type: boolean
          example: true
          description: Whether you can delete it.
      required:
        - id
        - text
        - createdAt
        - createdBy
        - createdByName
        - canDelete
    PageOfCommentDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/CommentDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    AddCommentDto:
      type: object
      properties:
        text:
          type: string
          minLength: 1
          maxLength: 2000
          example: Has the payment team agreed to this limit?
          description: Plain text.
      required:
        - text
    PlannedChangeDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        operation:
          type: string
          enum:
            - create
            - update
            - patch
            - rollback
            - delete
          example: update
        changesSchema:
          type: boolean
          example: false
          description: Whether it switches a config to another schema.
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
          description: The schema of a new config, which decides whether editors can approve its creation.
      required:
        - projectId
        - operation
    PreviewApproversDto:
      type: object
      properties:
        changes:
          minItems: 1
          maxItems: 200
          description: The kinds of changes that the change request would contain.
          type: array
          items:
            $ref: "#/components/schemas/PlannedChangeDto"
      required:
        - changes
    ProjectApproversDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        role:
          type: string
          enum:
            - editor
            - admin
          example: editor
          description: The role that an approver needs.
        missing:
          type: integer
          example: 1
          description: The number of approvals that the project still lacks.
          format: int64
        members:
          description: Up to 50 members who can give one of these approvals, sorted by name.
          type: array
          items:
            $ref: "#/components/schemas/PersonDto"
        memberCount:
          type: integer
          example: 1
          description: The number of such members, including those not listed.
          format: int64
        administratorCount:
          type: integer
          example: 1
          description: The number of system administrators who can approve without being members. They are not named.
          format: int64
        isSufficient:
          type: boolean
          example: true
          description: False if too few users can approve.
        hasApproverList:
          type: boolean
          example: true
          description: Present if only the `approvers` of the protection can approve.
        group:
          type: integer
          example: 0
          description: "Projects with the same number differ only in `projectId`: they wait for the same users."
          format: int64
        teams:
          description: The teams through which members can approve, if any.
          type: array
          items:
            $ref: "#/components/schemas/NamedTeamDto"
      required:
        - projectId
        - role
        - missing
        - members
        - memberCount
        - administratorCount
        - isSufficient
        - group
    ApproversDto:
      type: object
      properties:
        projects:
          description: The projects that lack approvals and that you can access.
          type: array
          items:
            $ref: "#/components/schemas/ProjectApproversDto"
      required:
        - projects
    CreateRotationDto:
      type: object
      properties:
        value:
          type: string
          example: s3cret
          description: The secret value, 1 to 65,536 bytes of UTF-8. It is only ever delivered to services, in configs that reference it.
        expectedVersion:
          type: integer
          minimum: 0
          maximum: 2147483647
          example: 3
          description: Only write the secret if this is its current version. Use 0 to require that it does not exist.
          format: int64
        keepPrevious:
          type: boolean
          example: true
          description: Whether to keep the replaced value for seven days, to allow an undo. If omitted, it is kept unless it cannot be decrypted. Pass false if it has leaked.
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        publishOnApproval:
          type: boolean
          description: Publishes the change request, or starts its rollout, as soon as it has its approvals, or immediately if it needs none. Has no effect together with `publishAt`. A temporary change that needs no approval is published immediately unless this is false.
        stages:
          nullable: true
          minItems: 1
          maxItems: 10
          description: Rolls the change out in these stages instead of publishing it at once. See POST /v1/rollouts.
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
          x-omitempty: true
        checks:
          maxItems: 10
          description: Prometheus queries that must stay within their bounds during the rollout. Requires `stages`.
          type: array
          items:
            $ref: "#/components/schemas/PrometheusCheckDto"
          x-nullable: true
        ignore:
          type: array
          items:
            type: string
            enum:
              - stalls
              - outcomes
              - calls
              - probes
              - refusals
              - latency
              - reads
          example:
            - refusals
          description: The signals that neither halt nor delay the rollout, because the change affects them on purpose. With `reads`, a stage can pass although no instance has read the change.
          x-nullable: true
        requireWork:
          type: boolean
          example: true
          description: Whether each stage needs 20 successful requests or jobs with the change in one app, and a restarted instance in each app that reads the change only at startup. By default, that is so if an instance counts requests or jobs, and `reads` is not ignored. The safeguards can require it whatever this says. True excludes ignoring `reads`.
          nullable: true
          x-omitempty: true
      required:
        - value
    ProjectDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        deletedAt:
          type: string
          format: date-time
          description: When it was deleted. Only with `deleted=true`.
        deletedBy:
          type: string
          nullable: true
          description: The ID of the user who deleted it. Only with `deleted=true`.
        deletedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The name of the user who deleted it. Only with `deleted=true`.
        restorableUntil:
          type: string
          format: date-time
          description: The deadline for restoring it. Only with `deleted=true`.
        id:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        name:
          type: string
          example: checkout
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Settings of the checkout service
        apiKeyHint:
          type: string
          example: QrSt
          description: The last characters of the default API key.
        parentId:
          type: string
          nullable: true
          example: null
          description: For an environment, the ID of its base project.
        environment:
          type: string
          nullable: true
          example: null
          description: For an environment, its name.
        myRole:
          type: string
          enum:
            - admin
            - editor
            - viewer
            - null
          nullable: true
          example: admin
          description: Your role in the project. Null for a system administrator without one.
        parentName:
          type: string
          nullable: true
          example: null
          description: For an environment, the name of its base project. Present only in lists.
        isProtected:
          type: boolean
          example: false
          description: Whether changes require approval. Present only in lists.
        hasEnvironments:
          type: boolean
          example: false
          description: Whether the project has environments, even if you have no role in them. Present only in lists.
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - name
        - description
        - apiKeyHint
        - parentId
        - environment
        - myRole
    PageOfProjectDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ProjectDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    PreviewedRequestDto:
      type: object
      properties:
        publishAt:
          type: string
          format: date-time
          example: 2026-01-31T09:00:00Z
          description: When the change request would be published.
        until:
          type: string
          format: date-time
          example: 2026-01-31T09:00:00Z
          description: When the change would expire.
        ignore:
          example:
            - latency
          description: The signals that its rollout would ignore.
          type: array
          items:
            type: string
          x-nullable: true
    PromoteDto:
      type: object
      properties:
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        emergency:
          type: string
          maxLength: 500
          example: Checkout is down.
          description: The reason for bypassing approval in a protected project. The change stays flagged for all project members until another user acknowledges it.
        confirm:
          type: boolean
          description: If true, confirms a change that the size guard would otherwise reject as suspicious.
        from:
          type: string
          example: staging
          description: The ID or name of a sibling environment. Promotes the base versions that this environment uses, without its overrides. Defaults to the current state of the base project.
        keys:
          minItems: 1
          example:
            - database.primary
          description: The keys to promote. A listed config that was deleted in the environment is recreated.
          type: array
          items:
            type: string
          x-nullable: true
        expected:
          minItems: 1
          description: Items copied from a dry run. Only these configs are promoted. Fails with `version-conflict` if the source or target of any of them has changed since. Configs that are already promoted are skipped.
          type: array
          items:
            $ref: "#/components/schemas/ExpectedConfigDto"
          x-nullable: true
        include:
          minItems: 1
          maxItems: 60
          description: Overrides of the `from` environment to take along. In one changeset, each moves into the base project, stops being an override, and is promoted. The source must be on the newest base version of the config. Requires the role and the approval of all three projects.
          type: array
          items:
            $ref: "#/components/schemas/IncludedOverrideDto"
          x-nullable: true
        mergeText:
          type: boolean
          description: Merges the base's changed lines into texts that the environment has edited. Defaults to `true`.
        keepConflicts:
          type: boolean
          description: Like `mergeText`, but resolves conflicts by keeping the environment's lines.
        dryRun:
          type: boolean
          description: If true, returns the diff and any errors without applying the changes. Defaults to `false`.
        asRequest:
          description: "With `dryRun`: return the `warnings` of a change request with these fields, not of a direct write."
          allOf:
            - $ref: "#/components/schemas/PreviewedRequestDto"
    ChangesetItemDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        operation:
          type: string
          enum:
            - create
            - update
            - rollback
            - delete
          example: update
        version:
          type: integer
          minimum: 1
          example: 3
          description: The version of the config after this change.
          format: int64
        previousVersion:
          type: integer
          minimum: 1
          example: 2
          nullable: true
          description: The version before this change, or null if the config was created.
          format: int64
      required:
        - projectId
        - key
        - operation
        - version
        - previousVersion
    ChangesetDto:
      type: object
      properties:
        title:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Move the database
        note:
          type: string
          nullable: true
          example: Switch to the new payment provider.
          description: The reason for the change.
        revertedBy:
          type: string
          nullable: true
          example: null
          description: The ID of the changeset that reverted this one.
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        id:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
        index:
          type: integer
          example: 42
          description: The log index at which the changeset was applied.
          format: int64
        isUndone:
          type: boolean
          example: true
          description: Present if the changeset is undone. Unlike `revertedBy`, it disappears when the undo is undone.
        isPartlyUndone:
          type: boolean
          example: true
          description: Present if only some of its values or configs are undone.
        items:
          description: The items in projects that you can access.
          type: array
          items:
            $ref: "#/components/schemas/ChangesetItemDto"
        warnings:
          description: Likely mistakes in a write, with risks first and at most 20 of each code. Omitted if there are none.
          type: array
          items:
            $ref: "#/components/schemas/WarningDto"
      required:
        - title
        - note
        - revertedBy
        - createdAt
        - createdBy
        - createdByName
        - id
        - index
        - items
    AffectedRequestDto:
      type: object
      properties:
        id:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
        title:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Move the database
        publishAt:
          type: string
          format: date-time
          nullable: true
          example: 2026-01-31T09:00:00.000Z
        pointer:
          type: string
          example: /discount
          description: A path that both changes touch. Empty for the whole config.
        isRollingOut:
          type: boolean
          description: Present if its rollout is in progress. A write that is allowed halts it.
        haltReason:
          type: string
          description: Why its rollout was halted. Present only if the write sets one of its values.
      required:
        - id
        - title
        - publishAt
        - pointer
    ExpiryWarningDto:
      type: object
      properties:
        requestId:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The temporary change.
        kind:
          type: string
          enum:
            - takes-over
            - brings-back
          example: takes-over
          description: Whether the item ends the expiry of a value, or brings back a value that was temporary.
        message:
          type: string
          example: "This ends the expiry of menu#/discount: the temporary change 3f0b3c0e (Sale) will not restore it."
          description: The warning to show.
        unsetPath:
          type: string
          example: /limits/acme
          description: The first value that loses its expiry although the item does not set it. Empty for lines of a text.
        undoIndex:
          type: integer
          example: 42
          description: The log index of the change whose undo brings the value back together with its expiry.
          format: int64
      required:
        - requestId
        - kind
        - message
    PartlyUndoneDto:
      type: object
      properties:
        changesetId:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
        title:
          type: string
          example: Move the database
        remainingConfigs:
          type: integer
          example: 1
          description: The number of configs that keep their part of the change.
          format: int64
        message:
          type: string
          example: This undoes only part of the approved change "Move the database".
          description: The warning to show.
      required:
        - changesetId
        - title
        - remainingConfigs
        - message
    DryRunItemDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        operation:
          type: string
          enum:
            - create
            - update
            - rollback
            - delete
          example: update
        version:
          type: integer
          minimum: 1
          example: 3
          nullable: true
          description: The version that the config would have, or null if the item has errors.
          format: int64
        previousVersion:
          type: integer
          minimum: 1
          example: 2
          nullable: true
          description: The current version, or null if the config does not exist.
          format: int64
        baseVersion:
          type: integer
          minimum: 1
          example: 3
          nullable: true
          description: The base project's config version that this config would be based on. Present for promotions, and for reverts that change it.
          format: int64
        previousSchema:
          nullable: true
          description: The schema before the change, or null if the config did not exist.
          allOf:
            - $ref: "#/components/schemas/NamedSchemaDto"
        schema:
          nullable: true
          description: The schema that the content is validated against, or null for a deletion. If the item has errors, this is the schema it was validated against.
          allOf:
            - $ref: "#/components/schemas/NamedSchemaDto"
        changes:
          description: The diff, in the same format as a version comparison. For `create` and `delete`, the whole content is added or removed.
          type: array
          items:
            $ref: "#/components/schemas/ChangeDto"
        isPlainData:
          type: boolean
          example: true
          description: Present if each `$template` on the `after` side of the diff is plain data, which services receive unchanged. If that side has none, this describes the `before` side.
        affectedRequests:
          description: Open or scheduled change requests that touch a value which this item changes. At most 20.
          type: array
          items:
            $ref: "#/components/schemas/AffectedRequestDto"
        expiryWarnings:
          description: The temporary changes whose values this item leaves without their expiry.
          type: array
          items:
            $ref: "#/components/schemas/ExpiryWarningDto"
        springWarnings:
          example:
            - In web, /a/b and /a.b are the same Spring property, a.b. Spring clients get only /a.b.
          description: Present if a field of the new content hides another one from Spring clients.
          type: array
          items:
            type: string
        partlyUndoes:
          description: Present if the items undo only part of an approved changeset, which needs no approval.
          allOf:
            - $ref: "#/components/schemas/PartlyUndoneDto"
        errors:
          description: The reasons why the item cannot be applied. Empty if it is valid.
          type: array
          items:
            $ref: "#/components/schemas/InputErrorDto"
      required:
        - projectId
        - key
        - operation
        - version
        - previousVersion
        - previousSchema
        - schema
        - changes
        - errors
    ChangesetDryRunDto:
      type: object
      properties:
        title:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Move the database
        note:
          type: string
          nullable: true
          example: Switch to the new payment provider.
          description: The reason for the change.
        revertedBy:
          type: string
          nullable: true
          example: null
          description: The ID of the changeset that reverted this one.
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        valid:
          type: boolean
          example: true
          description: Whether the same request would currently succeed without `dryRun`.
        items:
          type: array
          items:
            $ref: "#/components/schemas/DryRunItemDto"
        growthBytes:
          type: integer
          format: int64
          example: 4096
          description: "With `earlierGrowthBytes`: the memory that this part and the earlier ones need together."
        warnings:
          description: Likely mistakes in a write, with risks first and at most 20 of each code. Omitted if there are none.
          type: array
          items:
            $ref: "#/components/schemas/WarningDto"
      required:
        - title
        - note
        - revertedBy
        - createdAt
        - createdBy
        - createdByName
        - valid
        - items
    OverrideOfConfigDto:
      type: object
      properties:
        pointer:
          type: string
          description: A JSON Pointer into the content. Empty for the whole content.
          example: /pool
        value:
          description: The value in the environment. Omitted if it exists only in the base project.
          example: 20
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        parentValue:
          description: The value in the base project. Omitted if it exists only in the environment.
          example: 5
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        combines:
          type: integer
          example: 12000
          description: The number of overrides, if the list would exceed MAX_RESPONSE_BYTES. In that case this single entry covers the whole content.
          format: int64
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        isCut:
          type: boolean
          example: false
          description: True if the values were omitted because the response would exceed MAX_RESPONSE_BYTES.
        isShared:
          type: boolean
          description: "In `leftBehind`: present if you can read all environments, and all have this value."
      required:
        - pointer
        - key
    PromotionDto:
      type: object
      properties:
        changesets:
          type: array
          items:
            $ref: "#/components/schemas/ChangesetResultDto"
          description: The changesets that were applied or, with `dryRun`, would be applied. Empty if there is nothing to promote. A large promotion is split into several changesets.
        kept:
          description: Overrides that the environment keeps even though the base project also changed these values.
          type: array
          items:
            $ref: "#/components/schemas/OverrideOfConfigDto"
        ended:
          description: Former overrides whose value now equals that of the base project.
          type: array
          items:
            $ref: "#/components/schemas/OverrideOfConfigDto"
        skipped:
          description: Configs that are not promoted, because they hold a temporary value in the source.
          type: array
          items:
            $ref: "#/components/schemas/SkippedConfigDto"
        unmerged:
          description: Texts that both the base project and the environment changed, and that are not promoted.
          type: array
          items:
            $ref: "#/components/schemas/UnmergedTextDto"
        older:
          example: []
          description: The keys whose values return to an older base version.
          type: array
          items:
            type: string
        leftBehind:
          description: Overrides of the `from` environment that are not promoted. Use `include` to take one along.
          type: array
          items:
            $ref: "#/components/schemas/OverrideOfConfigDto"
        isSourceEmpty:
          type: boolean
          example: false
          description: True if the source has no configs from the base project.
        linkedConfigs:
          description: The linked configs that are left out, because only their source writes them. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/LinkedConfigDto"
        warnings:
          description: Likely mistakes in a write, with risks first and at most 20 of each code. Omitted if there are none.
          type: array
          items:
            $ref: "#/components/schemas/WarningDto"
      required:
        - changesets
        - kept
        - ended
        - skipped
        - unmerged
        - older
        - leftBehind
        - isSourceEmpty
    OverrideDto:
      type: object
      properties:
        pointer:
          type: string
          description: A JSON Pointer into the content. Empty for the whole content.
          example: /pool
        value:
          description: The value in the environment. Omitted if it exists only in the base project.
          example: 20
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        parentValue:
          description: The value in the base project. Omitted if it exists only in the environment.
          example: 5
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        combines:
          type: integer
          example: 12000
          description: The number of overrides, if the list would exceed MAX_RESPONSE_BYTES. In that case this single entry covers the whole content.
          format: int64
      required:
        - pointer
    PageOfChangesetDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ChangesetDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    CreateChangesetDto:
      type: object
      properties:
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        emergency:
          type: string
          maxLength: 500
          example: Checkout is down.
          description: The reason for bypassing approval in a protected project. The change stays flagged for all project members until another user acknowledges it.
        confirm:
          type: boolean
          description: If true, confirms a change that the size guard would otherwise reject as suspicious.
        title:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Move the database
          description: A short description of the changeset.
        dryRun:
          type: boolean
          description: If true, returns the diff and any errors without applying the changes. Defaults to `false`.
        items:
          minItems: 1
          maxItems: 200
          description: The changes to apply atomically, at most one per config.
          type: array
          items:
            $ref: "#/components/schemas/ChangesetItemRequestDto"
        reverts:
          oneOf:
            - type: integer
              minimum: 1
              format: int64
            - type: string
          example: 42
          description: The log index or changeset ID of the change that the items undo. Each item must equal the one that `POST /v1/activity/{index}/undo` returns. The undo then also ends or restores the temporary changes involved.
        isRollback:
          type: boolean
          description: Whether the items restore an earlier state, as those of a restoration do. Their risks are then only reported, so that nothing delays a recovery, and they may use up to twice the memory budget. It skips required stages only for the items of a `lastGood` restoration.
        asRequest:
          description: "With `dryRun`: return the `warnings` of a change request with these fields, not of a direct write."
          allOf:
            - $ref: "#/components/schemas/PreviewedRequestDto"
        earlierGrowthBytes:
          type: integer
          format: int64
          example: 0
          description: "For the dry runs of a change in several parts: 0 for the first part, and then the `growthBytes` of the previous one. The dry run returns 409 `state-too-large` if these parts together exceed the memory budget."
      required:
        - title
        - items
    ChangedItemDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        operation:
          type: string
          enum:
            - create
            - update
            - rollback
            - delete
          example: update
        version:
          type: integer
          minimum: 1
          example: 3
          description: The version of the config after this change.
          format: int64
        previousVersion:
          type: integer
          minimum: 1
          example: 2
          nullable: true
          description: The version before this change, or null if the config was created.
          format: int64
        contentRemoved:
          type: string
          enum:
            - pruned
            - erased
          description: Present if a content that this item needs was pruned or erased. `changes` is then empty.
        previousSchema:
          nullable: true
          description: The schema before the change, or null if the config did not exist.
          allOf:
            - $ref: "#/components/schemas/NamedSchemaDto"
        schema:
          nullable: true
          description: The schema that the content is validated against, or null for a deletion.
          allOf:
            - $ref: "#/components/schemas/NamedSchemaDto"
        changes:
          description: The diff, in the same format as a version comparison. For `create` and `delete`, the whole content is added or removed.
          type: array
          items:
            $ref: "#/components/schemas/ChangeDto"
        isPlainData:
          type: boolean
          example: true
          description: Present if each `$template` on the `after` side of the diff is plain data, which services receive unchanged. If that side has none, this describes the `before` side.
      required:
        - projectId
        - key
        - operation
        - version
        - previousVersion
        - previousSchema
        - schema
        - changes
    ChangesetWithChangesDto:
      type: object
      properties:
        title:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Move the database
        note:
          type: string
          nullable: true
          example: Switch to the new payment provider.
          description: The reason for the change.
        revertedBy:
          type: string
          nullable: true
          example: null
          description: The ID of the changeset that reverted this one.
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        id:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
        index:
          type: integer
          example: 42
          description: The log index at which the changeset was applied.
          format: int64
        isUndone:
          type: boolean
          example: true
          description: Present if the changeset is undone. Unlike `revertedBy`, it disappears when the undo is undone.
        isPartlyUndone:
          type: boolean
          example: true
          description: Present if only some of its values or configs are undone.
        items:
          description: The items in projects that you can access.
          type: array
          items:
            $ref: "#/components/schemas/ChangedItemDto"
      required:
        - title
        - note
        - revertedBy
        - createdAt
        - createdBy
        - createdByName
        - id
        - index
        - items
    RevertChangesetDto:
      type: object
      properties:
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
        emergency:
          type: string
          maxLength: 500
          example: Checkout is down.
          description: The reason for bypassing approval in a protected project. The change stays flagged for all project members until another user acknowledges it.
        confirm:
          type: boolean
          description: If true, confirms a change that the size guard would otherwise reject as suspicious.
        dryRun:
          type: boolean
          description: If true, returns the diff and any errors without applying the changes. Defaults to `false`.
    ProjectLabelDto:
      type: object
      properties:
        projectId:
          type: string
          example: 9b2f6c1d-3e4a-4b7c-8d5e-2f1a0c9e7b64
        projectName:
          type: string
          nullable: true
          example: platform
          description: The name of the project or, for an environment, of its base project. Null if it was deleted.
        environment:
          type: string
          nullable: true
          example: production
          description: The name of the environment. Null for a base project, or if it was deleted.
      required:
        - projectId
        - projectName
        - environment
    ShareDto:
      type: object
      properties:
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        isLinked:
          type: boolean
          example: true
          description: Whether the consumer has linked the config, and so holds a copy.
        needsRenewal:
          type: boolean
          description: True if the consumer can link the config only after it is shared again, because the owner's protection has changed.
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          description: When it was last shared.
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
          description: The ID of the user who shared it.
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        consumer:
          description: The project or environment that may link the config.
          allOf:
            - $ref: "#/components/schemas/ProjectLabelDto"
        isConsumerDeleted:
          type: boolean
          example: false
          description: Whether the consumer is deleted. Its copy stays current for as long as it can be restored.
        deletedConsumer:
          description: A deleted consumer, with the names that it had.
          allOf:
            - $ref: "#/components/schemas/ProjectLabelDto"
      required:
        - key
        - isLinked
        - createdAt
        - createdBy
        - createdByName
        - consumer
        - isConsumerDeleted
    PageOfShareDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ShareDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    LinkConfigDto:
      type: object
      properties:
        sourceProjectId:
          type: string
          example: 9b2f6c1d-3e4a-4b7c-8d5e-2f1a0c9e7b64
          description: The ID of the project or environment that has shared the config.
      required:
        - sourceProjectId
    LinkDto:
      type: object
      properties:
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        isLinked:
          type: boolean
          example: true
          description: Whether the consumer has linked the config, and so holds a copy.
        needsRenewal:
          type: boolean
          description: True if the consumer can link the config only after it is shared again, because the owner's protection has changed.
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          description: When it was last shared.
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
          description: The ID of the user who shared it.
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        source:
          description: The project or environment that owns the config.
          allOf:
            - $ref: "#/components/schemas/ConfigSourceDto"
        ownerTeams:
          example:
            - platform
          description: The names of the teams that can change the config in its own project. Absent if there are none.
          type: array
          items:
            type: string
        until:
          type: string
          format: date-time
          example: 2026-01-31T14:00:00.000Z
          description: When the next temporary value of a linked config expires. Unlinking with `keep` makes it permanent.
      required:
        - key
        - isLinked
        - createdAt
        - createdBy
        - createdByName
        - source
    PageOfLinkDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/LinkDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    DelegationDto:
      type: object
      properties:
        adminsCopyProject:
          type: boolean
          example: false
          description: Whether the project's admins can create projects like it. Only a logged-in system administrator can change this. It is never copied, and always false in an environment.
        editorsCreateConfigs:
          type: boolean
          example: true
          description: Whether editors can create configs, and request and approve creations. They can use the schemas of the base project and those without an owner, such as the built-in `any-json` with the ID `00000000-0000-4000-8000-000000000001`.
      required:
        - adminsCopyProject
        - editorsCreateConfigs
    SetDelegationDto:
      type: object
      properties:
        adminsCopyProject:
          type: boolean
          example: false
          description: Whether the project's admins can create projects like it. Only a logged-in system administrator can change this. It is never copied, and always false in an environment.
        editorsCreateConfigs:
          type: boolean
          example: true
          description: Whether editors can create configs, and request and approve creations. They can use the schemas of the base project and those without an owner, such as the built-in `any-json` with the ID `00000000-0000-4000-8000-000000000001`.
    PendingRotationDto:
      type: object
      properties:
        requestId:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
        state:
          type: string
          enum:
            - waiting
            - running
            - halted
          example: running
          description: "`waiting` until it is published or its rollout starts. A paused rollout counts as `running`."
      required:
        - requestId
        - state
    SecretDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        projectId:
          type: string
          example: 9b1d3c52-6a0f-4d0e-8a55-1f6f4f1f0a11
        name:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: db-password
        version:
          type: integer
          minimum: 1
          example: 3
          description: Incremented each time the value is set.
          format: int64
        undoableUntil:
          type: string
          format: date-time
          example: 2026-02-07T12:00:00.000Z
          description: When the kept previous value expires. Absent if the last rotation cannot be undone.
        pendingRotations:
          description: The change requests that can still rotate this secret. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/PendingRotationDto"
        usedBy:
          example:
            - checkout
          description: The keys of the configs that reference this secret.
          type: array
          items:
            type: string
        namedBy:
          example: []
          description: The keys of configs that contain a reference to this secret but were written before the project had any secrets. The reference is treated as plain content until the config is published again.
          type: array
          items:
            type: string
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        updatedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        isUnchanged:
          type: boolean
          example: true
          description: Present in the response to a write of the current value.
        warnings:
          description: Likely mistakes in a write, with risks first and at most 20 of each code. Omitted if there are none.
          type: array
          items:
            $ref: "#/components/schemas/WarningDto"
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - projectId
        - name
        - version
        - usedBy
        - namedBy
        - createdByName
        - updatedByName
    PageOfSecretDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/SecretDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    PutSecretDto:
      type: object
      properties:
        emergency:
          type: string
          maxLength: 500
          example: Checkout is down.
          description: The reason for bypassing approval in a protected project. The change stays flagged for all project members until another user acknowledges it.
        value:
          type: string
          example: s3cret
          description: The secret value, 1 to 65,536 bytes of UTF-8. It is only ever delivered to services, in configs that reference it.
        expectedVersion:
          type: integer
          minimum: 0
          maximum: 2147483647
          example: 3
          description: Only write the secret if this is its current version. Use 0 to require that it does not exist.
          format: int64
        keepPrevious:
          type: boolean
          example: true
          description: Whether to keep the replaced value for seven days, to allow an undo. If omitted, it is kept unless it cannot be decrypted. Pass false if it has leaked.
      required:
        - value
    UndoSecretDto:
      type: object
      properties:
        emergency:
          type: string
          maxLength: 500
          example: Checkout is down.
          description: The reason for bypassing approval in a protected project. The change stays flagged for all project members until another user acknowledges it.
        expectedVersion:
          type: integer
          minimum: 0
          maximum: 2147483647
          example: 3
          description: Only write the secret if this is its current version. Use 0 to require that it does not exist.
          format: int64
    PageOfSchemaDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/SchemaDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    CreateSchemaDto:
      type: object
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: database
          description: A unique name for the schema.
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Database connection settings.
          x-omitempty: true
        content:
          description: A JSON Schema. `$schema` selects draft-04, -06, -07, 2019-09 or 2020-12 (the default). A `$ref` can point to the `$id` of another stored schema, either absolute or relative to this schema's `$id`. Remote schemas are never fetched.
          example:
            $schema: https://json-schema.org/draft/2020-12/schema
            $id: https://schemas.example.com/database
            type: object
            properties:
              host:
                type: string
              port:
                type: integer
                minimum: 1
                maximum: 65535
            required:
              - host
              - port
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        projectId:
          type: string
          nullable: true
          example: null
          description: The owning project, whose admins can also change the schema. You must be an admin of it. Optional for system administrators.
          x-omitempty: true
        note:
          type: string
          nullable: true
          maxLength: 500
          example: The payment provider migrates on Monday.
          description: The reason for the change. Shown in the history and the audit log.
          x-omitempty: true
      required:
        - name
        - content
    SchemaVersionItemDto:
      type: object
      properties:
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
        version:
          type: integer
          minimum: 1
          example: 1
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        note:
          type: string
          nullable: true
          example: null
          description: The reason for the change, as given by its author.
        content:
          description: A JSON Schema. `$schema` selects draft-04, -06, -07, 2019-09 or 2020-12 (the default). A `$ref` can point to the `$id` of another stored schema, either absolute or relative to this schema's `$id`. Remote schemas are never fetched.
          example:
            $schema: https://json-schema.org/draft/2020-12/schema
            $id: https://schemas.example.com/database
            type: object
            properties:
              host:
                type: string
              port:
                type: integer
                minimum: 1
                maximum: 65535
            required:
              - host
              - port
          x-left-out-by: content
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
      required:
        - schemaId
        - version
        - createdAt
        - createdBy
        - note
    PageOfSchemaVersionItemDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/SchemaVersionItemDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    SchemaVersionDto:
      type: object
      properties:
        schemaId:
          type: string
          example: 7d0f0a6e-0f0b-4b53-8d5e-2f8f1f0b9c33
        version:
          type: integer
          minimum: 1
          example: 1
          format: int64
        content:
          description: A JSON Schema. `$schema` selects draft-04, -06, -07, 2019-09 or 2020-12 (the default). A `$ref` can point to the `$id` of another stored schema, either absolute or relative to this schema's `$id`. Remote schemas are never fetched.
          example:
            $schema: https://json-schema.org/draft/2020-12/schema
            $id: https://schemas.example.com/database
            type: object
            properties:
              host:
                type: string
              port:
                type: integer
                minimum: 1
                maximum: 65535
            required:
              - host
              - port
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        note:
          type: string
          nullable: true
          example: null
          description: The reason for the change, as given by its author.
      required:
        - schemaId
        - version
        - content
        - createdAt
        - createdBy
        - note
    GrantLoginDto:
      type: object
      properties:
        code:
          type: string
          pattern: ^[0-9a-f]{15}$
          example: 3f9a277bc10de44
          description: "The code displayed by the client: the first 15 hexadecimal digits of the SHA-256 hash of its secret."
        machine:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: ada's laptop
          description: The name of the machine, as reported by the client.
        isLocal:
          type: boolean
          description: Whether the browser runs on the same machine as the client. If true, the client must present `answer` as well as its secret. Defaults to `false`.
      required:
        - code
        - machine
    GrantedLoginDto:
      type: object
      properties:
        answer:
          type: string
          nullable: true
          example: null
          description: The value that the browser must return to the client. Null unless `isLocal` is true.
        expiresAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
      required:
        - answer
        - expiresAt
    TakeLoginDto:
      type: object
      properties:
        secret:
          type: string
          pattern: ^[A-Za-z0-9_-]{43}$
          example: bWFueSByYW5kb20gY2hhcmFjdGVycyBzdGFuZCBoZXI
        answer:
          type: string
          example: c2hvcnQ
          description: The `answer` returned by the browser, for a local login.
      required:
        - secret
    UserDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        deletedAt:
          type: string
          format: date-time
          description: When it was deleted. Only with `deleted=true`.
        deletedBy:
          type: string
          nullable: true
          description: The ID of the user who deleted it. Only with `deleted=true`.
        deletedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The name of the user who deleted it. Only with `deleted=true`.
        restorableUntil:
          type: string
          format: date-time
          description: The deadline for restoring it. Only with `deleted=true`.
        id:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        email:
          type: string
          format: email
          example: ada@example.com
        name:
          type: string
          nullable: true
          example: Ada Lovelace
        isAdmin:
          type: boolean
          example: false
        suspendedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          description: When the user was suspended. Present only while the identity provider does not confirm the account. A suspended user has no access.
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - email
        - name
        - isAdmin
    LoggedInDto:
      type: object
      properties:
        accessToken:
          type: string
          description: "Send this token in the header `Authorization: Bearer <accessToken>`."
        refreshToken:
          type: string
          description: A single-use token for obtaining the next token pair. Reusing it ends the session.
        tokenType:
          type: string
          enum:
            - Bearer
        expiresIn:
          type: integer
          example: 900
          description: Seconds until the access token expires.
          format: int64
        user:
          $ref: "#/components/schemas/UserDto"
      required:
        - accessToken
        - refreshToken
        - tokenType
        - expiresIn
        - user
    UpdateUserDto:
      type: object
      properties:
        email:
          type: string
          format: email
          maxLength: 254
          example: ada@example.com
        name:
          type: string
          nullable: true
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Ada King
          x-omitempty: true
        password:
          type: string
          minLength: 8
          maxLength: 128
          format: password
          example: correct horse battery staple
          description: A new password, which must not be common. Setting it ends all of the user's sessions.
        currentPassword:
          type: string
          minLength: 8
          maxLength: 128
          format: password
          example: correct horse battery staple
          description: Required to change your own password or email address.
        revokeTokens:
          type: boolean
          description: "With `password`: also revokes all of the user's API tokens, which a new password otherwise leaves valid. Set it if someone else may have used the account."
        isAdmin:
          type: boolean
          description: Only system administrators can change this field.
    TokenDto:
      type: object
      properties:
        id:
          type: string
          example: b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10
        userId:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        name:
          type: string
          example: deploy from CI
        projectId:
          type: string
          nullable: true
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
          description: The project that the token is restricted to. Null if it can access all of its owner's projects.
        role:
          type: string
          enum:
            - admin
            - editor
            - viewer
            - null
          nullable: true
          example: editor
          description: The highest role that the token can use. Null if it has its owner's roles.
        scope:
          type: string
          enum:
            - backup
            - manage
            - audit
            - null
          nullable: true
          example: null
          description: The scope with which the token was created, or null.
        expiresAt:
          type: string
          format: date-time
          example: 2026-05-01T12:00:00.000Z
        lastUsedOn:
          type: string
          format: date
          nullable: true
          example: 2026-01-31
          description: The UTC date on which the token was last used. Null if it has never been used.
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
      required:
        - id
        - userId
        - name
        - projectId
        - role
        - scope
        - expiresAt
        - lastUsedOn
        - createdAt
    PageOfTokenDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/TokenDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    RoleName:
      type: string
      enum:
        - admin
        - editor
        - viewer
      description: The highest role that the token can use, even where yours is higher. Defaults to your own roles.
    CreateTokenDto:
      type: object
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: deploy from CI
          description: Shown in the audit log. Must be unique among your unexpired tokens.
        expiresInDays:
          type: integer
          minimum: 1
          maximum: 365
          description: Defaults to `90`.
          format: int64
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
          description: Restricts the token to this project and its environments. Defaults to all your projects.
        role:
          example: editor
          description: The highest role that the token can use, even where yours is higher. Defaults to your own roles.
          allOf:
            - $ref: "#/components/schemas/RoleName"
        scope:
          type: string
          enum:
            - backup
            - manage
            - audit
          description: With `backup`, the token can take backups and nothing else. With `audit`, it can only read and verify the audit log and read the access review. Both require a system administrator, and cannot be combined with `projectId` or `role`. With `manage`, the token has the `admin` role, and can also manage roles, protections, safeguards, webhooks, API keys and delegation, read a project's audit log, and copy projects. It never changes the roles, API keys or delegation of a protected project.
      required:
        - name
    CreatedTokenDto:
      type: object
      properties:
        id:
          type: string
          example: b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10
        userId:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        name:
          type: string
          example: deploy from CI
        projectId:
          type: string
          nullable: true
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
          description: The project that the token is restricted to. Null if it can access all of its owner's projects.
        role:
          type: string
          enum:
            - admin
            - editor
            - viewer
            - null
          nullable: true
          example: editor
          description: The highest role that the token can use. Null if it has its owner's roles.
        scope:
          type: string
          enum:
            - backup
            - manage
            - audit
            - null
          nullable: true
          example: null
          description: The scope with which the token was created, or null.
        expiresAt:
          type: string
          format: date-time
          example: 2026-05-01T12:00:00.000Z
        lastUsedOn:
          type: string
          format: date
          nullable: true
          example: 2026-01-31
          description: The UTC date on which the token was last used. Null if it has never been used.
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        token:
          type: string
          pattern: ^cgt_(backup_|audit_)?[A-Za-z0-9_-]{43}$
          example: cgt_q1w2e3r4t5y6u7i8o9p0aQbWFueSByYW5kb20gY2hhc
          description: The token value. It is returned only once, and is omitted if the request is retried with the same Idempotency-Key.
      required:
        - id
        - userId
        - name
        - projectId
        - role
        - scope
        - expiresAt
        - lastUsedOn
        - createdAt
    TeamDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        id:
          type: string
          example: 3b9d6c1a-2e4f-4a7b-8c5d-6e1f0a9b7c33
        name:
          type: string
          example: payments
        memberCount:
          type: integer
          example: 6
          format: int64
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - name
        - memberCount
    PageOfTeamDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/TeamDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    CreateTeamDto:
      type: object
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: payments
          description: Must be unique among teams. Leading and trailing whitespace is trimmed.
      required:
        - name
    ProjectRoleDto:
      type: object
      properties:
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        projectName:
          type: string
          example: checkout
        parentId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
          description: For an environment, the ID of its base project.
        parentName:
          type: string
          example: shop
          description: For an environment, the name of its base project.
        role:
          example: editor
          allOf:
            - $ref: "#/components/schemas/RoleName"
      required:
        - projectId
        - projectName
        - role
    TeamMemberDto:
      type: object
      properties:
        userId:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        email:
          type: string
          format: email
          example: ada@example.com
      required:
        - userId
        - email
    TeamDetailDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        id:
          type: string
          example: 3b9d6c1a-2e4f-4a7b-8c5d-6e1f0a9b7c33
        name:
          type: string
          example: payments
        memberCount:
          type: integer
          example: 6
          format: int64
        roles:
          description: The team's roles in the projects that you can see.
          type: array
          items:
            $ref: "#/components/schemas/ProjectRoleDto"
        members:
          description: Sorted by email address.
          type: array
          items:
            $ref: "#/components/schemas/TeamMemberDto"
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - name
        - memberCount
        - roles
        - members
    TeamWithRolesDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        id:
          type: string
          example: 3b9d6c1a-2e4f-4a7b-8c5d-6e1f0a9b7c33
        name:
          type: string
          example: payments
        memberCount:
          type: integer
          example: 6
          format: int64
        roles:
          description: The team's roles in the projects that you can see.
          type: array
          items:
            $ref: "#/components/schemas/ProjectRoleDto"
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - name
        - memberCount
        - roles
    PageOfTeamWithRolesDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/TeamWithRolesDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    TeamRoleDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        teamId:
          type: string
          example: 3b9d6c1a-2e4f-4a7b-8c5d-6e1f0a9b7c33
        teamName:
          type: string
          example: payments
        role:
          example: editor
          allOf:
            - $ref: "#/components/schemas/RoleName"
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - projectId
        - teamId
        - teamName
        - role
    PageOfTeamRoleDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/TeamRoleDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    GrantTeamRoleDto:
      type: object
      properties:
        role:
          example: editor
          allOf:
            - $ref: "#/components/schemas/RoleName"
        teamId:
          type: string
          example: 3b9d6c1a-2e4f-4a7b-8c5d-6e1f0a9b7c33
          description: To find it, use `GET /v1/teams?name=NAME`.
        allEnvironments:
          type: boolean
          example: true
          description: Sets the role in the project and all of its environments atomically, replacing any roles that the team has there. Requires the `admin` role in each.
      required:
        - role
        - teamId
    ChangeRoleDto:
      type: object
      properties:
        role:
          example: editor
          allOf:
            - $ref: "#/components/schemas/RoleName"
      required:
        - role
    GroupRoleDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        group:
          type: string
          minLength: 1
          maxLength: 250
          example: shop-developers
          description: The group name, exactly as the identity provider reports it. Entra uses IDs, and Keycloak names may start with a slash.
        role:
          example: editor
          allOf:
            - $ref: "#/components/schemas/RoleName"
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - projectId
        - group
        - role
    PageOfGroupRoleDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/GroupRoleDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    SetGroupRoleDto:
      type: object
      properties:
        role:
          example: editor
          allOf:
            - $ref: "#/components/schemas/RoleName"
        group:
          type: string
          minLength: 1
          maxLength: 250
          example: shop-developers
          description: The group name, exactly as the identity provider reports it. Entra uses IDs, and Keycloak names may start with a slash.
      required:
        - role
        - group
    GroupRoleChangeDto:
      type: object
      properties:
        role:
          example: editor
          allOf:
            - $ref: "#/components/schemas/RoleName"
      required:
        - role
    UpdateProjectDto:
      type: object
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: checkout
          description: Must be unique. A new name must not contain `/`. Leading and trailing whitespace is trimmed.
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Settings of the checkout service
          x-omitempty: true
    CreateApiKeyDto:
      type: object
      properties:
        name:
          type: string
          pattern: ^[a-z0-9][a-z0-9._-]{0,63}$
          example: orders
        configs:
          example:
            - orders
            - orders-*
          description: "The configs that the key can read: config keys, or prefixes followed by `*`. Without a list, it reads all."
          minItems: 1
          maxItems: 50
          type: array
          items:
            type: string
          x-nullable: true
      required:
        - name
    CreatedApiKeyDto:
      type: object
      properties:
        name:
          type: string
          example: orders
        configs:
          example:
            - orders
            - orders-*
          description: "The configs that the key can read: config keys, or prefixes followed by `*`. Without a list, it reads all."
          nullable: true
          type: array
          items:
            type: string
        hint:
          type: string
          example: QrSt
          description: The last characters of the key.
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        apiKey:
          type: string
          pattern: ^cfg_[A-Za-z0-9_-]{43}$
          example: cfg_3Jb0f8sKq2Vw7xYzA1BcD4EfG5hI6jK8lM9nO0pQrSt
          description: The API key. It is returned only once, and not on a retry with the same Idempotency-Key.
      required:
        - name
        - configs
        - hint
        - projectId
    Ability:
      type: string
      enum:
        - project.read
        - role.read
        - config.read
        - config.validate
        - config.update
        - config.create
        - config.change-schema
        - config.rollback
        - config.delete
        - role.grant
        - role.change
        - role.revoke
        - project.update
        - api-key.regenerate
        - audit.read
        - project.delete
    ProjectPermissionsDto:
      type: object
      properties:
        role:
          type: string
          enum:
            - admin
            - editor
            - viewer
            - null
          nullable: true
          example: admin
          description: Your role in the project. Null for a system administrator without one.
        group:
          type: string
          nullable: true
          example: shop-developers
          description: The SSO group that grants you this role, or null if it was granted to you directly or through a team.
        team:
          description: Present if a team grants you this role.
          allOf:
            - $ref: "#/components/schemas/NamedTeamDto"
        isAdmin:
          type: boolean
          description: Whether you are a system administrator.
          example: false
        permissions:
          type: array
          example:
            - project.read
            - config.read
          items:
            $ref: "#/components/schemas/Ability"
        mayCopy:
          type: boolean
          example: false
          description: Whether you can create a project like this one.
      required:
        - role
        - group
        - isAdmin
        - permissions
        - mayCopy
    MeDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        deletedAt:
          type: string
          format: date-time
          description: When it was deleted. Only with `deleted=true`.
        deletedBy:
          type: string
          nullable: true
          description: The ID of the user who deleted it. Only with `deleted=true`.
        deletedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The name of the user who deleted it. Only with `deleted=true`.
        restorableUntil:
          type: string
          format: date-time
          description: The deadline for restoring it. Only with `deleted=true`.
        id:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        email:
          type: string
          format: email
          example: ada@example.com
        name:
          type: string
          nullable: true
          example: Ada Lovelace
        isAdmin:
          type: boolean
          example: false
        suspendedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          description: When the user was suspended. Present only while the identity provider does not confirm the account. A suspended user has no access.
        roles:
          type: array
          items:
            $ref: "#/components/schemas/ProjectRoleDto"
        groupsWarning:
          type: string
          description: Present while your SSO groups cannot be read, and so grant nothing. It says why.
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - email
        - name
        - isAdmin
        - roles
    PageOfProjectRoleDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ProjectRoleDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    RoleOfGroupDto:
      type: object
      properties:
        group:
          type: string
          example: shop-developers
        role:
          example: admin
          allOf:
            - $ref: "#/components/schemas/RoleName"
      required:
        - group
        - role
    RoleOfTeamDto:
      type: object
      properties:
        teamId:
          type: string
          example: 3b9d6c1a-2e4f-4a7b-8c5d-6e1f0a9b7c33
        teamName:
          type: string
          example: payments
        role:
          example: admin
          allOf:
            - $ref: "#/components/schemas/RoleName"
      required:
        - teamId
        - teamName
        - role
    RoleDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        userId:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        email:
          type: string
          format: email
          example: ada@example.com
        role:
          example: editor
          allOf:
            - $ref: "#/components/schemas/RoleName"
        higher:
          description: A higher role that the user has through an SSO group, if any. Returned only in lists.
          allOf:
            - $ref: "#/components/schemas/RoleOfGroupDto"
        higherTeam:
          description: Replaces `higher` if the user's highest role comes from a team. Returned only in lists.
          allOf:
            - $ref: "#/components/schemas/RoleOfTeamDto"
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - projectId
        - userId
        - email
        - role
    PageOfRoleDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/RoleDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    GrantRoleDto:
      type: object
      properties:
        role:
          example: editor
          allOf:
            - $ref: "#/components/schemas/RoleName"
        userId:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
          description: The user's ID. Provide either this or `email`.
        email:
          type: string
          format: email
          maxLength: 254
          example: ada@example.com
          description: The user's email address. Provide either this or `userId`.
      required:
        - role
    PersonNameDto:
      type: object
      properties:
        id:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        name:
          type: string
          example: Ada Lovelace
      required:
        - id
        - name
    PeopleDto:
      type: object
      properties:
        items:
          description: The requested users who sign in with SSO and have a role in one of your projects, in no particular order.
          type: array
          items:
            $ref: "#/components/schemas/PersonNameDto"
      required:
        - items
    LoginDto:
      type: object
      properties:
        email:
          type: string
          format: email
          maxLength: 254
          example: ada@example.com
        password:
          type: string
          format: password
          maxLength: 128
          example: correct horse battery staple
      required:
        - email
        - password
    RefreshTokenDto:
      type: object
      properties:
        refreshToken:
          type: string
          maxLength: 200
          example: q1w2e3r4t5y6u7i8o9p0aQ.bWFueSByYW5kb20gY2hhcmFjdGVycyBzdGFuZCBoZXJlISE
          description: The session's most recent refresh token.
      required:
        - refreshToken
    TokenPairDto:
      type: object
      properties:
        accessToken:
          type: string
          description: "Send this token in the header `Authorization: Bearer <accessToken>`."
        refreshToken:
          type: string
          description: A single-use token for obtaining the next token pair. Reusing it ends the session.
        tokenType:
          type: string
          enum:
            - Bearer
        expiresIn:
          type: integer
          example: 900
          description: Seconds until the access token expires.
          format: int64
      required:
        - accessToken
        - refreshToken
        - tokenType
        - expiresIn
    CreateUserDto:
      type: object
      properties:
        email:
          type: string
          format: email
          maxLength: 254
          example: ada@example.com
          description: Stored in lowercase.
        password:
          type: string
          minLength: 8
          maxLength: 128
          format: password
          example: correct horse battery staple
          description: Must not be a common password, or consist mostly of names.
        name:
          type: string
          nullable: true
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Ada Lovelace
          x-omitempty: true
        isAdmin:
          type: boolean
          description: Whether the user is a system administrator, with full access. Defaults to `false`.
      required:
        - email
        - password
    SessionDto:
      type: object
      properties:
        id:
          type: string
          pattern: ^[0-9a-f]{64}$
          example: 3b1c8d1e0c0d5f8e2a7b6c5d4e3f2a1b0c9d8e7f6a5b4c3d2e1f0a9b8c7d6e5f
          description: The session ID. It cannot be used to authenticate.
        isCurrent:
          type: boolean
          description: Whether this request was made with an access token of this session.
        createdAt:
          type: string
          format: date-time
          description: When the user logged in.
        expiresAt:
          type: string
          format: date-time
          description: When the session expires unless it is renewed.
        kind:
          type: string
          enum:
            - browser
            - sso
            - cli
            - api
          nullable: true
          description: The console with a password (`browser`) or with SSO (`sso`), `cg` (`cli`), or another program (`api`). Null for a session that started before 0.10.0.
        machine:
          type: string
          nullable: true
          example: Firefox on Linux
          description: The host name or the browser, as reported by the client. It is not verified.
        lastUsedAt:
          type: string
          format: date-time
          description: When the session started or was last renewed. `cg` and the console renew a session that is in use once per ACCESS_TOKEN_TTL. Requests in between, and those of an idle browser tab, do not count.
      required:
        - id
        - isCurrent
        - createdAt
        - expiresAt
        - kind
        - machine
        - lastUsedAt
    PageOfSessionDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/SessionDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    EndSessionsDto:
      type: object
      properties:
        currentPassword:
          type: string
          maxLength: 128
          format: password
          example: correct horse battery staple
          description: Your password. Required unless you sign in with SSO.
        sessionId:
          type: string
          pattern: ^[0-9a-f]{64}$
          example: 3b1c8d1e0c0d5f8e2a7b6c5d4e3f2a1b0c9d8e7f6a5b4c3d2e1f0a9b8c7d6e5f
          description: The session to end. If omitted, all your sessions end, including the current one.
    PageOfUserDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/UserDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    RestoreUserDto:
      type: object
      properties:
        email:
          type: string
          format: email
          maxLength: 254
          example: ada@example.com
          description: A new email address, in case another user has taken the previous one.
    DeletedUserNameDto:
      type: object
      properties:
        id:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        name:
          type: string
          example: ada
          description: The email address for system administrators. Other users and API tokens get the part before the `@`.
      required:
        - id
        - name
    DeletedUserNamesDto:
      type: object
      properties:
        items:
          description: The requested users who are deleted and not erased.
          type: array
          items:
            $ref: "#/components/schemas/DeletedUserNameDto"
      required:
        - items
    ImportDto:
      type: object
      properties:
        valid:
          type: boolean
          example: true
          description: Present with `dryRun`. Whether the import would currently succeed.
        schemas:
          example:
            - web service
          description: The names of the schemas that the import created.
          type: array
          items:
            type: string
        changesets:
          type: array
          items:
            $ref: "#/components/schemas/ChangesetResultDto"
          description: The changesets that were applied, in order, or with `dryRun` would be applied. Each one is atomic. Empty if nothing differs.
        requests:
          description: Present with `request`. The IDs of the change requests that were opened. Each one is published atomically.
          type: array
          items:
            type: string
        linkedConfigs:
          description: The linked configs that are left out, because only their source writes them. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/LinkedConfigDto"
        warnings:
          description: Likely mistakes in a write, with risks first and at most 20 of each code. Omitted if there are none.
          type: array
          items:
            $ref: "#/components/schemas/WarningDto"
      required:
        - schemas
        - changesets
    ComparedSideDto:
      type: object
      properties:
        version:
          type: integer
          minimum: 1
          example: 3
          format: int64
        schema:
          description: The schema that the content was validated against.
          allOf:
            - $ref: "#/components/schemas/NamedSchemaDto"
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        baseVersion:
          type: integer
          minimum: 1
          example: 3
          description: Environments only. The version of the base project's config that this config was last promoted from.
          format: int64
        isOlder:
          type: boolean
          example: true
          description: Whether the config is behind base, meaning that the base project has a newer version. Present only for the current state of an environment, and only if you have a role in its base project.
        ownValues:
          example:
            - /database/host
          description: JSON Pointers of the environment's overrides, which are not promoted. Present only when `changes` are returned, you have a role in the base project, and the base version was not pruned or erased.
          type: array
          items:
            type: string
        ownValuesCombined:
          type: integer
          example: 12000
          description: The number of overrides, if the list would exceed MAX_RESPONSE_BYTES. In that case `ownValues` is `[""]`, the whole content.
          format: int64
        source:
          description: Present for a read-only copy of a shared config. Names the project that owns the config.
          allOf:
            - $ref: "#/components/schemas/ConfigSourceDto"
      required:
        - version
        - schema
        - updatedAt
        - updatedBy
        - updatedByName
    ComparedFieldDto:
      type: object
      properties:
        pointer:
          type: string
          description: A JSON Pointer into the content.
          example: /port
        kind:
          type: string
          enum:
            - added
            - removed
            - changed
          example: changed
        before:
          description: The old value. Omitted for `added`.
          example: 5432
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        after:
          description: The new value. Omitted for `removed`.
          example: 5433
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        isOlder:
          type: boolean
          example: false
          description: The right side has a lower base version, and no override here.
        isLeftOverride:
          type: boolean
          example: false
          description: Always false if you have no role in the base project.
        isRightOverride:
          type: boolean
          example: true
          description: Always false if you have no role in the base project.
        obstacle:
          type: string
          enum:
            - temporary
            - template
          description: Why it must not be copied.
        risk:
          type: string
          enum:
            - stops-following
            - replaces-override
            - unknown-overrides
          description: "Why copying it to the left side is probably a mistake: it would stop following the base project, it would replace an overridden list or text, or you need a role in the base project to rule that out."
      required:
        - pointer
        - kind
        - isOlder
        - isLeftOverride
        - isRightOverride
    ComparedConfigDto:
      type: object
      properties:
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        differs:
          type: boolean
          example: true
          description: Whether the content, the schema or the value of a secret differs. Version numbers are not compared.
        contentRemoved:
          type: string
          enum:
            - pruned
            - erased
          description: Present if a content that this item needs was pruned or erased. `changes` is then empty, and `differs` is true unless both sides are the same version.
        left:
          nullable: true
          description: Null if the config does not exist on this side.
          allOf:
            - $ref: "#/components/schemas/ComparedSideDto"
        right:
          nullable: true
          description: Null if the config does not exist on this side.
          allOf:
            - $ref: "#/components/schemas/ComparedSideDto"
        changes:
          description: The differences. `before` is the left value and `after` is the right value. A value that exists on only one side is reported as added or removed.
          type: array
          items:
            $ref: "#/components/schemas/ChangeDto"
        fields:
          description: "With `fields`, if both sides exist: the values that a patch could copy from right to left."
          type: array
          items:
            $ref: "#/components/schemas/ComparedFieldDto"
        omittedFields:
          type: integer
          description: The number of `fields` that exceed MAX_RESPONSE_BYTES.
          format: int64
        isPlainData:
          type: boolean
          example: true
          description: Present if each `$template` on the `after` side of the diff is plain data, which services receive unchanged. If that side has none, this describes the `before` side.
        changedSecrets:
          example:
            - database-password
          description: "If the sides are two points in time of one project: the secrets that both reference, and whose value changed in between. Absent if there are none."
          type: array
          items:
            type: string
      required:
        - key
        - differs
        - left
        - right
        - changes
    PageOfComparedConfigDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ComparedConfigDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    ReplaceDto:
      type: object
      properties:
        find:
          type: string
          example: old-host.example.com
          description: The text to find. Matching is literal and case-sensitive.
        replace:
          type: string
          example: new-host.example.com
          description: The replacement text. May be empty.
        projectIds:
          minItems: 1
          maxItems: 1000
          description: The IDs of the projects and environments to search. Defaults to all where you have a role.
          type: array
          items:
            type: string
          x-nullable: true
        whole:
          type: boolean
          description: If false, also replaces matches inside a longer word or number. Defaults to `true`.
        cursor:
          type: string
          description: The `nextCursor` of the previous response.
      required:
        - find
        - replace
    ReturningMatchDto:
      type: object
      properties:
        projectId:
          type: string
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        key:
          type: string
          example: checkout
        requestId:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
        title:
          type: string
          example: Fail over the database
        kind:
          type: string
          enum:
            - expiry
            - request
          example: expiry
          description: Whether the text returns when a temporary change expires, or when a change request is published.
        at:
          type: string
          format: date-time
          nullable: true
          example: 2026-01-31T09:00:00.000Z
          description: When it returns, or null if the change request is not scheduled.
      required:
        - projectId
        - key
        - requestId
        - title
        - kind
        - at
    PartialMatchDto:
      type: object
      properties:
        projectId:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        excerpt:
          type: string
          example: 10.0.0.12
          description: The first such match in the config, with the text around it.
      required:
        - projectId
        - key
        - excerpt
    ProposedReplacementDto:
      type: object
      properties:
        items:
          maxItems: 200
          description: The proposed changes. Send all or some of them as `items` to `POST /v1/changesets` or `POST /v1/requests`.
          type: array
          items:
            $ref: "#/components/schemas/ChangesetItemRequestDto"
        preview:
          maxItems: 200
          description: The diff or errors of each item, in the same order as `items`.
          type: array
          items:
            $ref: "#/components/schemas/DryRunItemDto"
        hasMore:
          type: boolean
          example: false
          description: Whether there are more changes than fit in one changeset. Apply these, then repeat the request.
        returningMatches:
          maxItems: 100
          description: The temporary changes and open change requests that will write the text again. First page only.
          type: array
          items:
            $ref: "#/components/schemas/ReturningMatchDto"
        partialMatches:
          description: "With `whole: false`, the items that replace part of a longer word or number."
          type: array
          items:
            $ref: "#/components/schemas/PartialMatchDto"
        skippedMatches:
          description: Up to 100 configs in which a match was skipped, because it is inside a longer word or number.
          type: array
          items:
            $ref: "#/components/schemas/PartialMatchDto"
        nextCursor:
          type: string
          nullable: true
          example: null
          description: If `hasMore` is true, send this as `cursor` to get the next changes.
        linkedConfigs:
          description: The linked configs that are left out, because only their source writes them. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/LinkedConfigDto"
        warnings:
          description: The `returningMatches` as warnings, with risks first and at most 20 of each code. Omitted if there are none.
          type: array
          items:
            $ref: "#/components/schemas/WarningDto"
      required:
        - items
        - preview
        - hasMore
        - partialMatches
        - nextCursor
    ValueColumnDto:
      type: object
      properties:
        id:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        environment:
          type: string
          nullable: true
          example: production
          description: Null for the base project.
        isProtected:
          type: boolean
          example: true
          description: Whether changes require approval.
        canEdit:
          type: boolean
          example: true
          description: Whether your role allows updating configs.
      required:
        - id
        - environment
        - isProtected
        - canEdit
    ValueFolderDto:
      type: object
      properties:
        prefix:
          type: string
          example: checkout.
          description: The key up to the first dot after the requested `prefix`.
        count:
          type: integer
          example: 8
          description: The number of its configs that match `q`.
          format: int64
      required:
        - prefix
        - count
    ValueMarkDto:
      type: object
      properties:
        type:
          type: string
          enum:
            - override
            - behind-base
            - temporary
            - change-request
            - rollout
          example: temporary
          description: "`override` and `behind-base` require a role in the base project."
        requestId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The change request that causes the mark.
        title:
          type: string
          example: Weekend sale
          description: The title of that change request.
        at:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          description: When the temporary value expires, or the scheduled change is published.
      required:
        - type
    ValueCellDto:
      type: object
      properties:
        version:
          type: integer
          minimum: 1
          example: 3
          nullable: true
          description: Null if the config does not exist here.
          format: int64
        schemaName:
          type: string
          nullable: true
          example: backend
        marks:
          description: Includes at most ten open change requests.
          type: array
          items:
            $ref: "#/components/schemas/ValueMarkDto"
        source:
          description: Present for a read-only copy of a shared config. Names the project that owns the config.
          allOf:
            - $ref: "#/components/schemas/ConfigSourceDto"
      required:
        - version
        - schemaName
        - marks
    FlagSummaryDto:
      type: object
      properties:
        enabled:
          type: boolean
          example: true
        audience:
          type: string
          example: acme and 10% of users
          description: Who gets the feature while the flag is enabled.
      required:
        - enabled
        - audience
    DifferingLineDto:
      type: object
      properties:
        line:
          type: integer
          example: 12
          description: The line number, starting at 1.
          format: int64
        text:
          type: string
          example: listen 8080;
          description: An excerpt of the line, quoted if only whitespace differs.
      required:
        - line
        - text
    FieldValueDto:
      type: object
      properties:
        kind:
          type: string
          enum:
            - boolean
            - number
            - string
            - "null"
            - array
            - object
            - secret
            - text
            - unset
          example: number
          description: "`text` is a template or a multi-line string."
        preview:
          type: string
          maxLength: 200
          example: "20"
          description: The characters of a string or text, the name of a secret, and JSON for all other kinds.
        isTruncated:
          type: boolean
          example: false
          description: True if `preview` is only the start of the value.
        flag:
          description: Set for a well-formed `$flag` object.
          allOf:
            - $ref: "#/components/schemas/FlagSummaryDto"
        difference:
          description: For a long or multi-line text, the first line that differs from the most similar other column.
          allOf:
            - $ref: "#/components/schemas/DifferingLineDto"
        variant:
          type: integer
          example: 0
          description: The position of the first column with an equal value.
          format: int64
        marks:
          example:
            - 0
          description: The positions of the cell's `marks` that apply to this field.
          type: array
          items:
            type: integer
            format: int64
      required:
        - kind
        - preview
        - variant
        - marks
    ValueFieldDto:
      type: object
      properties:
        pointer:
          type: string
          example: /pool/size
          description: A JSON Pointer. Empty if the content is a single value.
        position:
          type: integer
          example: 0
          description: The position of the field in document order.
          format: int64
        differs:
          type: boolean
          example: true
          description: Whether the value differs between the columns that have the config.
        values:
          description: One for each column.
          type: array
          items:
            $ref: "#/components/schemas/FieldValueDto"
      required:
        - pointer
        - position
        - differs
        - values
    ValueRowDto:
      type: object
      properties:
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        folder:
          description: Present if some, but not all, other matching configs share the folder.
          allOf:
            - $ref: "#/components/schemas/ValueFolderDto"
        differs:
          type: boolean
          example: true
          description: Whether a value or the schema differs, or a column lacks the config.
        schemaDiffers:
          type: boolean
          example: false
        cells:
          description: One for each column.
          type: array
          items:
            $ref: "#/components/schemas/ValueCellDto"
        fields:
          description: Fields that match `q` come first, then those that differ, then those with a temporary value or an open change request. An array is one field.
          type: array
          items:
            $ref: "#/components/schemas/ValueFieldDto"
        fieldCount:
          type: integer
          example: 7
          description: The length that `fields` would have without limits.
          format: int64
        differingCount:
          type: integer
          example: 1
          description: The number of fields that differ.
          format: int64
        isTooLarge:
          type: boolean
          example: false
          description: True if the contents together are too large to compare by field. `fields` is then empty, and `differs` and the marks compare JSON texts. Request fewer `environments`.
      required:
        - key
        - differs
        - schemaDiffers
        - cells
        - fields
        - fieldCount
        - differingCount
    ValueTableDto:
      type: object
      properties:
        revision:
          type: string
          example: q1Zp0c3v9dUe7mXk
          description: Changes whenever a config, mark or column that you can read changes.
        environments:
          description: The columns. By default, the base project comes first.
          type: array
          items:
            $ref: "#/components/schemas/ValueColumnDto"
        items:
          type: array
          items:
            $ref: "#/components/schemas/ValueRowDto"
        total:
          type: integer
          example: 42
          description: The number of configs that match `q` and `prefix`.
          format: int64
        hasAllMarks:
          type: boolean
          example: true
          description: False if marks may be missing because the database is unavailable.
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page. Earlier pages can be short or empty.
      required:
        - revision
        - environments
        - items
        - total
        - hasAllMarks
        - nextCursor
    ValuesRevisionDto:
      type: object
      properties:
        revision:
          type: string
          example: q1Zp0c3v9dUe7mXk
          description: Changes whenever a config, mark or column that you can read changes.
        environments:
          description: The columns. By default, the base project comes first.
          type: array
          items:
            $ref: "#/components/schemas/ValueColumnDto"
      required:
        - revision
        - environments
    ActivityEmergencyDto:
      type: object
      properties:
        reason:
          type: string
          example: Checkout is down.
      required:
        - reason
    ActivityTemporaryDto:
      type: object
      properties:
        until:
          type: string
          format: date-time
          example: 2026-01-31T18:00:00.000Z
          description: The planned expiry time.
        isLive:
          type: boolean
          example: true
          description: Whether values are left to expire. False once they have all expired, or were undone or replaced.
      required:
        - until
        - isLive
    AuditPlaceDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a4f9d4e-2f0b-4a2a-8a65-3b1f0d9a7c55
        projectName:
          type: string
          nullable: true
          example: checkout
          description: The project name. For an environment, the name of the project it belongs to.
        environment:
          type: string
          nullable: true
          example: production
        formerName:
          type: string
          example: legacy/production
          description: In the audit log, the name of a deleted project or environment. Only for readers of the whole log.
        configs:
          example:
            - limits
          description: In the audit log, the keys of the configs that an applied changeset or promotion changed here.
          type: array
          items:
            type: string
        deletedConfigs:
          example:
            - limits
          description: The keys in `configs` that were deleted. Omitted if there are none.
          type: array
          items:
            type: string
      required:
        - projectId
        - projectName
        - environment
    ActivityItemDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        operation:
          type: string
          enum:
            - create
            - update
            - rollback
            - delete
          example: update
        version:
          type: integer
          minimum: 1
          example: 3
          description: The version of the config after this change.
          format: int64
        previousVersion:
          type: integer
          minimum: 1
          example: 2
          nullable: true
          description: The version before this change, or null if the config was created.
          format: int64
        contentRemoved:
          type: string
          enum:
            - pruned
            - erased
          description: Present if a content that this item needs was pruned or erased. `changes` is then empty.
        changes:
          maxItems: 5
          description: The first few changed values.
          type: array
          items:
            $ref: "#/components/schemas/ShownChangeDto"
        isPlainData:
          type: boolean
          example: true
          description: Present if each `$template` on the `after` side of the diff is plain data, which services receive unchanged. If that side has none, this describes the `before` side.
        source:
          description: Present for a read-only copy of a shared config. Names the project that owns the config.
          allOf:
            - $ref: "#/components/schemas/ConfigSourceDto"
      required:
        - projectId
        - key
        - operation
        - version
        - previousVersion
        - changes
    UndoDto:
      type: object
      properties:
        isExact:
          type: boolean
          example: true
          description: True if none of the configs was modified later, so the undo restores them exactly. Otherwise, values that were modified later are left unchanged.
        needsApproval:
          type: boolean
          example: false
          description: Whether the undo needs approval. If so, open a change request.
      required:
        - isExact
        - needsApproval
    ActivityRotationDto:
      type: object
      properties:
        name:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: db-password
        isUndo:
          type: boolean
          example: false
          description: Whether it restored the value that the previous rotation kept.
      required:
        - name
        - isUndo
    RotatedSecretDto:
      type: object
      properties:
        projectId:
          type: string
          example: 9b1d3c52-6a0f-4d0e-8a55-1f6f4f1f0a11
        name:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: db-password
        version:
          type: integer
          minimum: 1
          example: 3
          description: Incremented each time the value is set.
          format: int64
      required:
        - projectId
        - name
        - version
    AppHealthDto:
      type: object
      properties:
        app:
          type: string
          example: web
          description: Untrusted text.
        projectId:
          type: string
          description: The project or environment that the app reads.
        consumer:
          type: string
          example: checkout/production
          description: The name of the project in `projectId`. Set only if the app reads a linked copy of a shared config.
        sourceProjectId:
          type: string
          description: "Set with `consumer`: the project whose change reached the app, and can be undone."
        state:
          type: string
          enum:
            - worse
            - recovered
            - failing-before
            - watching
            - unknown
            - no-harm-seen
          example: worse
        reason:
          type: string
          example: not-read
          description: "Why the state is `unknown`, or why no work counts yet: `not-read` (the value waits for a restart), `too-little-work`, `gap` (reports are missing), `replaced` or `inconclusive` (a failure that is not blamed on this change). Later releases may add reasons."
        endedFailure:
          type: boolean
          description: True if the state is `failing-before`, and the failure ended after this change.
        signal:
          type: string
          example: responses
          description: The signal that got worse.
        failedAt:
          type: string
          format: date-time
          description: The latest time at which the failure can have begun.
        restartedAt:
          type: string
          format: date-time
          description: The restart that first used the change, if the app reads its configs only at startup.
        isRecovering:
          type: boolean
          description: True if its latest work is good, but not yet enough to prove a recovery.
        unexplainedFailure:
          type: string
          description: Describes an ongoing failure that followed this change, but for which no change is a likely cause. Untrusted text.
        before:
          description: For `latency`, `bad` is the total time in milliseconds.
          allOf:
            - $ref: "#/components/schemas/CountDto"
        after:
          description: The same counts during the failure.
          allOf:
            - $ref: "#/components/schemas/CountDto"
        healthyMs:
          type: integer
          description: For how long this app has worked normally after the change.
          format: int64
        message:
          type: string
          description: A sentence for people. Untrusted text.
      required:
        - app
        - projectId
        - state
        - healthyMs
        - message
    ChangeHealthDto:
      type: object
      properties:
        state:
          type: string
          enum:
            - worse
            - recovered
            - failing-before
            - watching
            - unknown
            - no-harm-seen
          example: worse
          description: "`unknown` does not mean healthy."
        reason:
          type: string
          example: not-read
          description: "Why the state is `unknown`, or why no work counts yet: `not-read` (the value waits for a restart), `too-little-work`, `gap` (reports are missing), `replaced` or `inconclusive` (a failure that is not blamed on this change). Later releases may add reasons."
        endedFailure:
          type: boolean
          description: True if the state is `failing-before`, and the failure ended after this change.
        until:
          type: string
          format: date-time
          description: When the watch of this change ends or ended.
        suspects:
          type: array
          items:
            type: integer
            format: int64
          description: The indexes of the changes that preceded the failure, the most likely one first.
        lessLikely:
          type: array
          items:
            type: integer
            format: int64
          description: The indexes of older changes that a minute of good work followed. Their own state is `unknown`.
        apps:
          type: array
          items:
            $ref: "#/components/schemas/AppHealthDto"
        healthyMs:
          type: integer
          description: For how long work was measured after the change. 0 while a failure is suspected or reports are missing.
          format: int64
        message:
          type: string
          description: Explains the state to people. Untrusted text.
      required:
        - state
        - until
        - suspects
        - apps
        - healthyMs
        - message
    ActivityDto:
      type: object
      properties:
        index:
          type: integer
          example: 42
          description: The log index that identifies the change.
          format: int64
        at:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        actorId:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
          description: The ID of the author, or null for a change made by the system.
        actorName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        changesetId:
          type: string
          nullable: true
          example: null
          description: The ID of the changeset, or null for a single-config change.
        title:
          type: string
          nullable: true
          example: null
          description: The title of the changeset, if any.
        note:
          type: string
          nullable: true
          example: Switch to the new payment provider.
          description: The reason for the change.
        changeRequestId:
          type: string
          nullable: true
          example: null
          description: The change request that this change published, that records it as an emergency, or whose temporary values it ended.
        isRollout:
          type: boolean
          example: false
          description: Whether a rollout published the change. Its ID is `changeRequestId`.
        requestedBy:
          nullable: true
          description: The user who opened the published change request. `actorId` may be another user, who published it.
          allOf:
            - $ref: "#/components/schemas/PersonDto"
        approvers:
          description: The users who approved the change.
          type: array
          items:
            $ref: "#/components/schemas/PersonDto"
        emergency:
          nullable: true
          description: Set if the change bypassed the approvals or stages that one of your projects requires.
          allOf:
            - $ref: "#/components/schemas/ActivityEmergencyDto"
        temporary:
          description: Present if this is a temporary change.
          allOf:
            - $ref: "#/components/schemas/ActivityTemporaryDto"
        places:
          description: The affected projects and environments where you have a role.
          type: array
          items:
            $ref: "#/components/schemas/AuditPlaceDto"
        configs:
          type: integer
          minimum: 1
          example: 1
          description: The number of configs changed in `places`.
          format: int64
        items:
          maxItems: 5
          description: The first few changed configs, with at most five changed values in total. Configs that match the filters come first.
          type: array
          items:
            $ref: "#/components/schemas/ActivityItemDto"
        hasMore:
          type: boolean
          example: false
          description: Whether the change includes more than is listed in `items`.
        revertedBy:
          type: string
          nullable: true
          example: null
          description: The ID of the changeset that reverted this one.
        isUndone:
          type: boolean
          example: false
          description: Whether the change was undone, either by a revert or because the next version of each config restored its previous content.
        isPartlyUndone:
          type: boolean
          example: false
          description: Whether only some of its configs or values were undone.
        undo:
          nullable: true
          description: Details for undoing the change with `POST /v1/activity/{index}/undo`. Null if you cannot undo it or it is already undone.
          allOf:
            - $ref: "#/components/schemas/UndoDto"
        isKeptCopy:
          type: boolean
          description: True if a copy was unlinked and kept, which changed no value.
        rotation:
          description: Set if a secret got another value.
          allOf:
            - $ref: "#/components/schemas/ActivityRotationDto"
        undoableSecret:
          description: Set for a secret rotation that an editor can undo.
          allOf:
            - $ref: "#/components/schemas/RotatedSecretDto"
        health:
          description: How apps fared after the change. Omitted if no instance that can report followed its configs.
          allOf:
            - $ref: "#/components/schemas/ChangeHealthDto"
      required:
        - index
        - at
        - actorId
        - actorName
        - changesetId
        - title
        - note
        - changeRequestId
        - isRollout
        - requestedBy
        - approvers
        - emergency
        - places
        - configs
        - items
        - hasMore
        - revertedBy
        - isUndone
        - isPartlyUndone
        - undo
    ActivityRolloutDto:
      type: object
      properties:
        index:
          type: integer
          example: 42
          description: The log index that identifies the change.
          format: int64
        at:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        actorId:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
          description: The ID of the author, or null for a change made by the system.
        actorName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        requestId:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
          description: The ID of the change request, which also identifies the rollout.
        owner:
          type: string
          example: platform/production
          description: The name of the project in `projectId`. Set only if you have no role there, but one in a project that links the configs. You then see only your own apps, and cannot read the change request.
        title:
          type: string
          example: Raise the limit
        stage:
          type: integer
          minimum: 1
          example: 1
          description: The current or last stage, starting at 1.
          format: int64
        stages:
          type: array
          items:
            $ref: "#/components/schemas/StageDto"
        reason:
          type: string
          nullable: true
          example: null
          description: Why the rollout was halted or finished early. May quote an instance.
        type:
          type: string
          enum:
            - running
            - paused
            - started
            - halted
            - finished
          example: halted
        place:
          $ref: "#/components/schemas/AuditPlaceDto"
      required:
        - index
        - at
        - actorId
        - actorName
        - requestId
        - title
        - stage
        - stages
        - reason
        - type
        - place
    PageOfActivityDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ActivityDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
        activeRollouts:
          description: The running and paused rollouts, each with its start. Empty after the first page.
          type: array
          items:
            $ref: "#/components/schemas/ActivityRolloutDto"
        rolloutEvents:
          description: The starts, halts and finishes of rollouts, newest first. Merge them with `items` by `index`.
          type: array
          items:
            $ref: "#/components/schemas/ActivityRolloutDto"
        omitsDeletedProjects:
          type: boolean
          description: True on the first page if a project or environment has been deleted. Its changes are only in the audit log.
      required:
        - items
        - nextCursor
    RestartBlockerDto:
      type: object
      properties:
        instance:
          type: string
          example: web-3
          description: Untrusted text.
        reason:
          type: string
          enum:
            - unready
            - failed
            - left
          example: unready
          description: With `unready`, it is connected but not ready. With `failed`, its restart has failed, and it is not back. With `left`, it has shut down in its turn.
      required:
        - instance
        - reason
    RestartStateDto:
      type: object
      properties:
        app:
          type: string
          example: web
          description: Untrusted text.
        state:
          type: string
          enum:
            - restarting
            - stopped
          example: restarting
        blockers:
          description: The first ten unavailable instances that the restarts wait for, or that have failed and are not back.
          type: array
          items:
            $ref: "#/components/schemas/RestartBlockerDto"
      required:
        - app
        - state
    ConnectionsDto:
      type: object
      properties:
        instanceCount:
          type: integer
          example: 3
          description: The instances that identify themselves and receive updates. Processes that share a name count once.
          format: int64
        appCount:
          type: integer
          example: 1
          description: The number of services that these instances belong to.
          format: int64
        apps:
          example:
            - checkout
          description: The first ten of these services, by name. Untrusted text.
          type: array
          items:
            type: string
        failingApps:
          description: The apps that are failing now, including those of consumers (as `PROJECT:APP`) after a change of a shared config. Known only while a recent change is watched. Untrusted text.
          type: array
          items:
            type: string
        workingApps:
          description: The apps whose work is measured now, and goes well. Known only while a recent change is watched. Untrusted text.
          type: array
          items:
            type: string
        uncountedApps:
          description: The apps for which no request or job has been counted, so that failed ones would go unnoticed. Known only while a recent change is watched. Absent if there are none. Untrusted text.
          type: array
          items:
            type: string
        restarts:
          description: The apps in which an instance holds a turn to restart, or waits for one.
          type: array
          items:
            $ref: "#/components/schemas/RestartStateDto"
        apiKeyUsedAt:
          type: string
          format: date-time
          nullable: true
          example: 2026-01-31T12:00:00.000Z
          description: When a node last accepted an API key of the project, also from a client that does not identify itself, such as Spring. A node forgets this when it restarts, so null does not prove that the key is unused.
        apiKeyUsedOn:
          type: string
          example: 2026-01-31
          description: The latest stored day in UTC on which an API key of the project was used. It survives restarts.
      required:
        - instanceCount
        - appCount
        - apps
        - failingApps
        - apiKeyUsedAt
    ProjectStatusDto:
      type: object
      properties:
        id:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        environment:
          type: string
          nullable: true
          example: null
          description: For an environment, its name.
        isProtected:
          type: boolean
          example: true
          description: Whether changes require approval.
        requiresRollouts:
          type: boolean
          example: false
          description: Whether updates must be rolled out in stages.
        connections:
          $ref: "#/components/schemas/ConnectionsDto"
      required:
        - id
        - environment
        - isProtected
        - requiresRollouts
        - connections
    ProjectOverviewDto:
      type: object
      properties:
        id:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        name:
          type: string
          example: checkout
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Settings of the checkout service
        parentName:
          type: string
          nullable: true
          example: null
          description: For an environment, the name of its base project. Present only in lists.
        environments:
          description: The project itself, followed by its environments that you can read.
          type: array
          items:
            $ref: "#/components/schemas/ProjectStatusDto"
        section:
          type: string
          enum:
            - failing
            - team
            - own
            - other
          example: team
          description: "With `grouped`, the first that applies: an app is failing in one of `environments`, a team of yours has a role in the project, you have another role, or you see it only as a system administrator."
        team:
          description: "With `grouped`: the team with the highest role in the project, among your teams if one has a role. Absent for API tokens, which cannot read teams."
          allOf:
            - $ref: "#/components/schemas/NamedTeamDto"
        isTemplate:
          type: boolean
          example: false
          description: Whether it has no configs, and either its admins may copy it or its name ends in `template`.
      required:
        - id
        - name
        - description
        - environments
    WaitingLinkDto:
      type: object
      properties:
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
          description: The ID of the user who shared it.
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        source:
          description: The project or environment that owns the config.
          allOf:
            - $ref: "#/components/schemas/ProjectLabelDto"
        consumer:
          description: The project or environment that may link it.
          allOf:
            - $ref: "#/components/schemas/ProjectLabelDto"
      required:
        - key
        - createdBy
        - createdByName
        - source
        - consumer
    OverviewDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ProjectOverviewDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
        unreachableNodes:
          example: []
          description: Nodes that did not respond. Their connections are missing.
          type: array
          items:
            type: string
        waitingLinks:
          description: "With `waitingLinks`: up to 200 shared configs that wait for you to link them, in all your projects. A config that was unlinked is omitted until it is shared again."
          type: array
          items:
            $ref: "#/components/schemas/WaitingLinkDto"
      required:
        - items
        - nextCursor
        - unreachableNodes
    AccessDto:
      type: object
      properties:
        kind:
          type: string
          enum:
            - user
            - group
            - token
            - api-key
          example: user
          description: A `group` also stands for the members of an SSO group who have not signed in yet.
        name:
          type: string
          example: ada@example.com
          description: The email address, or the name of the group, token or key.
        userId:
          type: string
          description: The ID of the user, of the token's owner, or of the API key's creator.
        email:
          type: string
          example: ada@example.com
          description: That user's email address, unless it was erased.
        userState:
          type: string
          enum:
            - suspended
            - deleted
          description: A suspended user's access, and that of their tokens, returns when they sign in. API keys keep working.
        role:
          example: editor
          description: What this path allows. A `viewer` reads, and the others also change configs, as protection permits.
          allOf:
            - $ref: "#/components/schemas/RoleName"
        via:
          type: string
          enum:
            - role
            - team
            - group
            - system-admin
            - token
            - backup
            - api-key
            - link-to-owner
            - link-to-consumer
          example: team
          description: "`link-to-owner` is access to a project from which this one has linked configs. `link-to-consumer` is access to a project that has linked, or may link, configs of this one."
        through:
          example:
            - payments
          description: The name of the team or SSO group, or the names of the linked projects.
          type: array
          items:
            type: string
        configs:
          example:
            - kafka
          description: The keys or patterns to which the access is limited. Absent if it covers all configs.
          type: array
          items:
            type: string
        hint:
          type: string
          example: Xk3f
          description: The last characters of an API key.
        expiresAt:
          type: string
          format: date-time
          description: When a token or a replaced API key expires.
        lastUsedOn:
          type: string
          example: 2026-01-31
          description: The day in UTC on which an API key was last used, up to a minute late. Absent if no use is recorded.
        useRecordedSince:
          type: string
          example: 2026-01-01
          description: For an API key, the day in UTC on which the cluster began to store uses. A key without `lastUsedOn` may have been used before then. Absent if the cluster has stored none yet.
      required:
        - kind
        - name
        - role
        - via
    ProjectAccessDto:
      type: object
      properties:
        projectId:
          type: string
          example: 9b2f6c1d-3e4a-4b7c-8d5e-2f1a0c9e7b64
        projectName:
          type: string
          nullable: true
          example: platform
          description: The name of the project or, for an environment, of its base project. Null if it was deleted.
        environment:
          type: string
          nullable: true
          example: production
          description: The name of the environment. Null for a base project, or if it was deleted.
        isProtected:
          type: boolean
          example: true
        access:
          description: A user is listed once for each path.
          type: array
          items:
            $ref: "#/components/schemas/AccessDto"
      required:
        - projectId
        - projectName
        - environment
        - isProtected
        - access
    PageOfProjectAccessDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ProjectAccessDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    ProposeUndoDto:
      type: object
      properties:
        after:
          type: string
          maxLength: 500
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90/menu
          description: "Continues a result with `hasMore` without applying it first: send `PROJECT_ID/KEY` of its last item."
    LeftAloneDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          example: menu
        pointer:
          type: string
          example: /discount
          description: A JSON Pointer. Empty for the whole config, and for its schema.
        reason:
          type: string
          enum:
            - changed
            - deleted
            - schema-changed
          example: changed
          description: Whether a later write changed the value, deleted the config, or switched it to another schema.
        lines:
          example:
            - 12
          description: "For a text config: the one-based numbers, in its current text, of up to 20 lines that are left alone. Its other lines are undone."
          type: array
          items:
            type: integer
            format: int64
      required:
        - projectId
        - key
        - pointer
        - reason
    NewOverrideDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          example: menu
      required:
        - projectId
        - key
    ProposedUndoDto:
      type: object
      properties:
        items:
          maxItems: 200
          description: The proposed changes. Send all or some of them as `items` to `POST /v1/changesets` or `POST /v1/requests`.
          type: array
          items:
            $ref: "#/components/schemas/ChangesetItemRequestDto"
        preview:
          maxItems: 200
          description: The diff or errors of each item, in the same order as `items`.
          type: array
          items:
            $ref: "#/components/schemas/DryRunItemDto"
        hasMore:
          type: boolean
          example: false
          description: Whether there are more changes than fit in one changeset. Apply these, then repeat the request.
        reverts:
          type: integer
          example: 42
          description: Send this as `reverts` with the items.
          format: int64
        leftAlone:
          description: The parts of the change that stay. At most 20 per config.
          type: array
          items:
            $ref: "#/components/schemas/LeftAloneDto"
        newOverrides:
          description: Present if the change is a promotion, and these configs have been promoted again since. The values that the undo restores in them become overrides, which later promotions keep.
          type: array
          items:
            $ref: "#/components/schemas/NewOverrideDto"
        hasDeletedProject:
          type: boolean
          example: true
          description: Present if the change also affects a deleted project. It is still in effect there if the project is restored.
      required:
        - items
        - preview
        - hasMore
        - reverts
        - leftAlone
    ProposedChangesDto:
      type: object
      properties:
        items:
          maxItems: 200
          description: The proposed changes. Send all or some of them as `items` to `POST /v1/changesets` or `POST /v1/requests`.
          type: array
          items:
            $ref: "#/components/schemas/ChangesetItemRequestDto"
        preview:
          maxItems: 200
          description: The diff or errors of each item, in the same order as `items`.
          type: array
          items:
            $ref: "#/components/schemas/DryRunItemDto"
        hasMore:
          type: boolean
          example: false
          description: Whether there are more changes than fit in one changeset. Apply these, then repeat the request.
      required:
        - items
        - preview
        - hasMore
    RestoreDto:
      type: object
      properties:
        at:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00Z
          description: The point in time to restore to. Required unless you send `index` or `lastGood`.
        index:
          type: integer
          minimum: 1
          description: "Instead of `at`: the `index` of a change to this project, from `GET /v1/activity`. Restores the state just after that change, even if later changes have the same timestamp."
          format: int64
        lastGood:
          type: boolean
          description: "Instead of `at`: restores the last good values of the apps that are worse after a change. If you submit all items unchanged while the apps are worse, and the values were replaced within the undo window, they skip required stages. They also halt the rollouts of their configs. Implies `skipRemoved`."
        keys:
          minItems: 1
          maxItems: 1000
          example:
            - database.primary
          description: The keys to restore. Defaults to all configs that have changed since.
          type: array
          items:
            type: string
          x-nullable: true
        after:
          type: string
          example: database.primary
          description: "Continues a result with `hasMore` without applying it first: send the key of its last item. Ignored with `keys`."
        skipRemoved:
          type: boolean
          description: Leaves out the configs whose version at that time was pruned or erased, and lists them in `skippedKeys`. By default, such a config fails the request with `version-gone`. Defaults to `false`.
    ChangedSecretDto:
      type: object
      properties:
        name:
          type: string
          example: database-password
        lastGoodValue:
          type: string
          enum:
            - previous
            - older
            - not-kept
          example: previous
          description: With `previous`, an undo of the latest rotation restores the last good value. With `older`, the secret has changed more than once, so an undo would restore a value that is not known to work.
      required:
        - name
        - lastGoodValue
    RestorationDto:
      type: object
      properties:
        items:
          maxItems: 200
          description: The proposed changes. Send all or some of them as `items` to `POST /v1/changesets` or `POST /v1/requests`.
          type: array
          items:
            $ref: "#/components/schemas/ChangesetItemRequestDto"
        preview:
          maxItems: 200
          description: The diff or errors of each item, in the same order as `items`.
          type: array
          items:
            $ref: "#/components/schemas/DryRunItemDto"
        hasMore:
          type: boolean
          example: false
          description: Whether there are more changes than fit in one changeset. Apply these, then repeat the request.
        isRollback:
          type: boolean
          description: Always true. Submit it with the items, so that no risk refuses them.
        worseApps:
          example:
            - web
          description: "With `lastGood`: the worse apps whose last good values are known, including those of consumers (as `PROJECT:APP`) after a change of a shared config. Untrusted text."
          type: array
          items:
            type: string
        changedSecrets:
          example:
            - database-password
          description: The secrets that the configs referenced then, and whose value has changed since. The items do not restore the values of secrets. Absent if there are none.
          type: array
          items:
            type: string
        secretDetails:
          description: "With `lastGood`: one for each of `changedSecrets`."
          type: array
          items:
            $ref: "#/components/schemas/ChangedSecretDto"
        skippedKeys:
          example:
            - database.primary
          description: "With `skipRemoved`: the configs that cannot be restored, including those beyond the last item if `hasMore` is true. Absent if there are none."
          type: array
          items:
            type: string
        linkedConfigs:
          description: The linked configs that are left out, because only their source writes them. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/LinkedConfigDto"
      required:
        - items
        - preview
        - hasMore
        - isRollback
    ValueFailureDto:
      type: object
      properties:
        key:
          type: string
          example: checkout
        kind:
          type: string
          enum:
            - listener
            - parse
            - reload
            - crash
          example: listener
      required:
        - key
        - kind
    AppliedDto:
      type: object
      properties:
        app:
          type: string
          minLength: 1
          maxLength: 64
          example: checkout
        instance:
          type: string
          minLength: 1
          maxLength: 64
          example: checkout-7d9f
          description: Identifies this instance among the instances of the service.
        client:
          type: string
          maxLength: 64
          description: A random value that distinguishes instances with the same name. Must match the stream's X-Config-Client header.
        index:
          type: integer
          minimum: 0
          description: The log index up to which the instance has applied all changes.
          format: int64
        leaving:
          type: boolean
          description: Set to true when the instance shuts down, so that it is not reported as lost.
        problem:
          type: string
          maxLength: 200
          example: --health fails with HTTP 500
          description: Why the instance has not applied later changes. Shown in the instance list until its next report, unless the instance may hold a secret, so log it too.
        failures:
          maxItems: 20
          description: All configs whose published value the instance currently fails to apply. Send this only if the stream has sent a `health` event.
          type: array
          items:
            $ref: "#/components/schemas/ValueFailureDto"
          x-nullable: true
        unreadKeys:
          maxItems: 200
          description: The configs that the process read only at startup, and whose value has changed since. Send this only if the latest `health` event had `acceptsUnreadKeys`.
          type: array
          items:
            type: string
          x-nullable: true
        unready:
          type: boolean
          description: True while the service of a client that takes turns is not ready.
        uptimeMs:
          type: integer
          minimum: 0
          description: The time since the client was created. Send it with `unreadKeys`.
          format: int64
        baseline:
          description: The work of the last ten minutes. Send it with `unreadKeys`.
          allOf:
            - $ref: "#/components/schemas/CountersDto"
        service:
          description: The service that the client starts, restarts or reloads, as `cg agent` does.
          allOf:
            - $ref: "#/components/schemas/ServiceReportDto"
      required:
        - app
        - instance
        - index
    InstanceDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The project or environment that the app reads. If omitted, it is the one that you asked about.
        consumer:
          type: string
          example: checkout/production
          description: The name of the project in `projectId`. Set only if the app reads a linked copy of a shared config.
        app:
          type: string
          example: checkout
        instance:
          type: string
          example: checkout-7d9f
        sdk:
          type: string
          example: config-guardian-client/0.1.0 node/24.1.0
          description: The instance's User-Agent. Empty for a consumer's instance.
        apiKeyName:
          type: string
          example: default
          description: The name of the instance's API key.
        node:
          type: string
          example: node-1
          description: The node that the instance is connected to, or last contacted.
        connectedSince:
          type: string
          format: date-time
        appliedIndex:
          type: integer
          description: The log index up to which the instance has reported applying all changes to the configs it watches.
          format: int64
        lost:
          type: boolean
          description: Whether the instance disconnected without shutting down cleanly. Lost instances are listed for one minute.
        handlesSigterm:
          type: boolean
          description: True if a lost instance is an agent or a JVM, which shuts down cleanly on SIGTERM by itself.
        refused:
          type: boolean
          description: True if the instance's API key was rotated, so it no longer receives updates. Detected only for instances that were connected before.
        problem:
          type: string
          description: Why the instance has not applied later changes, in its own words. Untrusted text.
        failures:
          description: The published values that it failed to apply.
          type: array
          items:
            $ref: "#/components/schemas/ValueFailureDto"
        fallbackProblem:
          type: string
          enum:
            - missing
            - unreadable
            - invalid
            - incomplete
          description: What was wrong with its fallback file when it started. A new instance with this file cannot be relied on to start during an outage. The instance's log has the details.
        unreadKeys:
          description: The configs whose current value the instance uses only after a restart.
          type: array
          items:
            type: string
        takesTurns:
          type: boolean
          description: True if it restarts its service by itself, in turns with the other instances.
        unready:
          type: boolean
          description: True if it takes turns, and its service is not ready for requests.
      required:
        - app
        - instance
        - sdk
        - node
        - connectedSince
        - appliedIndex
        - lost
    PendingRestartDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The project or environment that the app reads. If omitted, it is the one that you asked about.
        consumer:
          type: string
          example: checkout/production
          description: The name of the project in `projectId`. Set only if the app reads a linked copy of a shared config.
        key:
          type: string
          example: database
        app:
          type: string
          example: checkout
          description: Untrusted text.
        pendingCount:
          type: integer
          example: 2
          description: The instances that wait for a restart.
          format: int64
        instanceCount:
          type: integer
          example: 3
          description: The instances of the app that follow the config.
          format: int64
        instances:
          description: The first ten that wait for a restart, by name. Untrusted text.
          type: array
          items:
            type: string
      required:
        - key
        - app
        - pendingCount
        - instanceCount
        - instances
    RestartStopDto:
      type: object
      properties:
        instance:
          type: string
          example: web-3
          description: Untrusted text.
        kind:
          type: string
          enum:
            - exit
            - unhealthy
            - reload
            - start
            - gone
            - loop
            - worse
          example: exit
          description: With `gone`, the instance has not come back, and with `loop` it came back twice without the change. Restart any instance to continue. With `worse`, the app's requests or jobs are failing. The other kinds are failures that the instance reported. For these and for `worse`, undo or fix the change.
        exitCode:
          type: integer
          example: 1
          format: int64
        wasUnready:
          type: boolean
          description: True if the instance was not ready before its turn either.
        at:
          type: string
          format: date-time
      required:
        - instance
        - kind
        - at
    AppRestartsDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The project or environment that the app reads. If omitted, it is the one that you asked about.
        consumer:
          type: string
          example: checkout/production
          description: The name of the project in `projectId`. Set only if the app reads a linked copy of a shared config.
        app:
          type: string
          example: web
          description: Untrusted text.
        state:
          type: string
          enum:
            - restarting
            - stopped
          example: restarting
        keys:
          example:
            - env
          description: The configs that its instances restart for.
          type: array
          items:
            type: string
        changes:
          type: array
          items:
            type: integer
            format: int64
          example:
            - 42
          description: The log indexes of the published changes that the current turns try, newest first. After a stop, only those that the restarts first stopped for.
        laterChanges:
          type: array
          items:
            type: integer
            format: int64
          example:
            - 44
          description: After a stop, the latest change of each config that has changed since, newest first.
        doneCount:
          type: integer
          example: 3
          description: The instances that have restarted, and are healthy.
          format: int64
        waitingCount:
          type: integer
          example: 3
          description: The instances that wait for a turn.
          format: int64
        totalCount:
          type: integer
          example: 8
          description: These two, and the instances that hold a turn.
          format: int64
        instances:
          description: The first ten instances that hold a turn. Untrusted text.
          type: array
          items:
            type: string
        blockers:
          description: The first ten unavailable instances that the restarts wait for, or that have failed and are not back.
          type: array
          items:
            $ref: "#/components/schemas/RestartBlockerDto"
        stop:
          description: Why the restarts have stopped.
          allOf:
            - $ref: "#/components/schemas/RestartStopDto"
        text:
          type: string
          example: "Restarting: 3 of 8 done"
          description: The state, for people. Untrusted text.
      required:
        - app
        - state
        - keys
        - changes
        - doneCount
        - waitingCount
        - totalCount
        - instances
        - text
    ExpectedRestartDto:
      type: object
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
          description: The project or environment that the app reads. If omitted, it is the one that you asked about.
        consumer:
          type: string
          example: checkout/production
          description: The name of the project in `projectId`. Set only if the app reads a linked copy of a shared config.
        app:
          type: string
          example: web
          description: Untrusted text.
        instanceCount:
          type: integer
          example: 8
          description: Its connected instances that take turns.
          format: int64
        lastTurnSeconds:
          type: integer
          example: 14
          description: The time from the app's latest turn until that instance was ready. Absent if no turn has ended.
          format: int64
        text:
          type: string
          example: This change restarts or reloads 8 instances in turns. Last time, one instance took 14 seconds.
          description: The same, for people.
      required:
        - app
        - instanceCount
        - text
    InstancesDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/InstanceDto"
        index:
          type: integer
          description: The log index that this response reflects.
          format: int64
        unreachableNodes:
          description: Nodes that did not respond. Instances known only to these nodes are missing from the list.
          type: array
          items:
            type: string
        startingNodes:
          description: Nodes that have been serving for less than 15 seconds. Their instances may not have reconnected yet.
          type: array
          items:
            type: string
        failingApps:
          description: The apps that are failing now, including those of consumers (as `PROJECT:APP`) after a change of a shared config. Known only while a recent change is watched. Untrusted text.
          type: array
          items:
            type: string
        workingApps:
          description: The apps whose work is measured now, and goes well. Known only while a recent change is watched. Untrusted text.
          type: array
          items:
            type: string
        uncountedApps:
          description: The apps for which no request or job has been counted, so that failed ones would go unnoticed. Known only while a recent change is watched. Absent if there are none. Untrusted text.
          type: array
          items:
            type: string
        pendingRestarts:
          description: The configs that an app read only at startup, and whose value has changed since. Includes the apps of consumers.
          type: array
          items:
            $ref: "#/components/schemas/PendingRestartDto"
        restarts:
          description: The apps that are restarting in turns, or whose restarts have stopped. Includes the apps of consumers.
          type: array
          items:
            $ref: "#/components/schemas/AppRestartsDto"
        expectedRestarts:
          description: The apps that restart or reload in turns if the config in `key` changes. Includes the apps of consumers. Absent if there are none, and without `key`.
          type: array
          items:
            $ref: "#/components/schemas/ExpectedRestartDto"
      required:
        - items
        - index
        - unreachableNodes
        - startingNodes
        - failingApps
    ReplacedApiKeyDto:
      type: object
      properties:
        hint:
          type: string
          example: QrSt
          description: The last characters of the key.
        instanceCount:
          type: integer
          description: The connected instances that use the key and identify themselves.
          format: int64
        lastUsedAt:
          type: string
          format: date-time
          nullable: true
          example: 2026-01-31T12:00:00.000Z
          description: When any client last used the key, or the current time if it has an open stream. A node forgets this when it restarts, and only `lastUsedOn` remains.
        lastUsedOn:
          type: string
          nullable: true
          example: 2026-01-31
          description: The day in UTC on which the key was last used, or null if no use is recorded. It is stored within a minute.
        useRecordedSince:
          type: string
          nullable: true
          example: 2026-01-01
          description: The day in UTC on which the cluster began to store uses, or null if it has stored none yet. A key without `lastUsedOn` may have been used before then.
        recentlyUsed:
          type: boolean
          description: Whether the key has an open stream or was used within the last hour.
        expiresAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
          description: The end of the grace period.
      required:
        - hint
        - instanceCount
        - lastUsedAt
        - lastUsedOn
        - useRecordedSince
        - recentlyUsed
        - expiresAt
    ListedApiKeyDto:
      type: object
      properties:
        name:
          type: string
          example: orders
        configs:
          example:
            - orders
            - orders-*
          description: "The configs that the key can read: config keys, or prefixes followed by `*`. Without a list, it reads all."
          nullable: true
          type: array
          items:
            type: string
        hint:
          type: string
          example: QrSt
          description: The last characters of the key.
        instanceCount:
          type: integer
          description: The connected instances that use the key and identify themselves.
          format: int64
        lastUsedAt:
          type: string
          format: date-time
          nullable: true
          example: 2026-01-31T12:00:00.000Z
          description: When any client last used the key, or the current time if it has an open stream. A node forgets this when it restarts, and only `lastUsedOn` remains.
        lastUsedOn:
          type: string
          nullable: true
          example: 2026-01-31
          description: The day in UTC on which the key was last used, or null if no use is recorded. It is stored within a minute.
        useRecordedSince:
          type: string
          nullable: true
          example: 2026-01-01
          description: The day in UTC on which the cluster began to store uses, or null if it has stored none yet. A key without `lastUsedOn` may have been used before then.
        recentlyUsed:
          type: boolean
          description: Whether the key has an open stream or was used within the last hour.
        replacedKeys:
          description: The earlier default keys that are still in their grace period, newest first. Their use does not count for the current key. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/ReplacedApiKeyDto"
        unmatched:
          description: The patterns in `configs` that match no config.
          type: array
          items:
            type: string
      required:
        - name
        - configs
        - hint
        - instanceCount
        - lastUsedAt
        - lastUsedOn
        - useRecordedSince
        - recentlyUsed
        - unmatched
    ApiKeysDto:
      type: object
      properties:
        unreachableNodes:
          description: Nodes that did not respond. Instances known only to these nodes are missing from the list.
          type: array
          items:
            type: string
        startingNodes:
          description: Nodes that have been serving for less than 15 seconds. Their instances may not have reconnected yet.
          type: array
          items:
            type: string
        items:
          description: The default key, then the named keys by name.
          type: array
          items:
            $ref: "#/components/schemas/ListedApiKeyDto"
      required:
        - unreachableNodes
        - startingNodes
        - items
    RegenerateApiKeyDto:
      type: object
      properties:
        gracePeriodSeconds:
          type: integer
          minimum: 0
          maximum: 604800
          example: 3600
          description: The number of seconds for which the old key stays valid. Defaults to `0`.
          format: int64
    RegeneratedApiKeyDto:
      type: object
      properties:
        apiKey:
          type: string
          pattern: ^cfg_[A-Za-z0-9_-]{43}$
          example: cfg_3Jb0f8sKq2Vw7xYzA1BcD4EfG5hI6jK8lM9nO0pQrSt
          description: The API key. It is returned only once, and not on a retry with the same Idempotency-Key.
        apiKeyHint:
          type: string
          example: QrSt
        previousKeyExpiresAt:
          type: string
          format: date-time
          nullable: true
          example: 2026-01-31T13:00:00.000Z
          description: When the old key expires, or null if all previous keys were revoked.
        remainingKeys:
          example:
            - orders
          description: The named keys, if any. They stay valid.
          type: array
          items:
            type: string
      required:
        - apiKeyHint
        - previousKeyExpiresAt
    CreateProjectDto:
      type: object
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: checkout
          description: Must be unique. A new name must not contain `/`. Leading and trailing whitespace is trimmed.
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Settings of the checkout service
          x-omitempty: true
        like:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
          description: The ID of a project whose environments, roles, protections, safeguards and `editorsCreateConfigs` are copied atomically. Configs, secrets, API keys, webhooks, Prometheus checks and retention policies are not copied.
      required:
        - name
    CopiedEnvironmentDto:
      type: object
      properties:
        id:
          type: string
          example: 5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41
        name:
          type: string
          example: production
        isProtected:
          type: boolean
          example: true
          description: Whether changes require approval.
        apiKey:
          type: string
          pattern: ^cfg_[A-Za-z0-9_-]{43}$
          example: cfg_3Jb0f8sKq2Vw7xYzA1BcD4EfG5hI6jK8lM9nO0pQrSt
          description: The API key. It is returned only once, and not on a retry with the same Idempotency-Key. With `like`, it is returned only where you are an admin of the copy.
      required:
        - id
        - name
        - isProtected
    CreatedProjectDto:
      type: object
      properties:
        modIndex:
          type: integer
          example: 42
          description: The log index of the last change. The ETag is derived from it.
          format: int64
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          description: A user ID, or null for the system.
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        updatedAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        updatedBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        deletedAt:
          type: string
          format: date-time
          description: When it was deleted. Only with `deleted=true`.
        deletedBy:
          type: string
          nullable: true
          description: The ID of the user who deleted it. Only with `deleted=true`.
        deletedByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The name of the user who deleted it. Only with `deleted=true`.
        restorableUntil:
          type: string
          format: date-time
          description: The deadline for restoring it. Only with `deleted=true`.
        id:
          type: string
          example: 7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22
        name:
          type: string
          example: checkout
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Settings of the checkout service
        apiKeyHint:
          type: string
          example: QrSt
          description: The last characters of the default API key.
        parentId:
          type: string
          nullable: true
          example: null
          description: For an environment, the ID of its base project.
        environment:
          type: string
          nullable: true
          example: null
          description: For an environment, its name.
        myRole:
          type: string
          enum:
            - admin
            - editor
            - viewer
            - null
          nullable: true
          example: admin
          description: Your role in the project. Null for a system administrator without one.
        parentName:
          type: string
          nullable: true
          example: null
          description: For an environment, the name of its base project. Present only in lists.
        isProtected:
          type: boolean
          example: false
          description: Whether changes require approval. Present only in lists.
        hasEnvironments:
          type: boolean
          example: false
          description: Whether the project has environments, even if you have no role in them. Present only in lists.
        apiKey:
          type: string
          pattern: ^cfg_[A-Za-z0-9_-]{43}$
          example: cfg_3Jb0f8sKq2Vw7xYzA1BcD4EfG5hI6jK8lM9nO0pQrSt
          description: The API key. It is returned only once, and not on a retry with the same Idempotency-Key. With `like`, it is returned only where you are an admin of the copy.
        environments:
          description: "With `like`: the new environments, by name."
          type: array
          items:
            $ref: "#/components/schemas/CopiedEnvironmentDto"
        leftOut:
          type: array
          example:
            - configs
            - webhooks
          description: "With `like`: what the source or its environments have, and the copy does not."
          items:
            type: string
            enum:
              - configs
              - secrets
              - api-keys
              - webhooks
              - checks
              - retention
      required:
        - modIndex
        - createdAt
        - createdBy
        - updatedAt
        - updatedBy
        - id
        - name
        - description
        - apiKeyHint
        - parentId
        - environment
        - myRole
    CreateEnvironmentDto:
      type: object
      properties:
        description:
          type: string
          nullable: true
          maxLength: 2000
          example: Settings of the checkout service
          x-omitempty: true
        name:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: production
          description: Must be unique within the project, must not be `base`, and must not contain `/`. Leading and trailing whitespace is trimmed.
        like:
          type: string
          example: 5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41
          description: The ID of another environment of the project, in which you have a role. Its roles, protection, safeguards and `editorsCreateConfigs` are copied atomically. Prometheus checks and the roles of the base project are not. If it has no protection or no safeguards, they are inherited as without `like`.
      required:
        - name
    RestoreProjectDto:
      type: object
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: checkout
          description: A new name, in case the old one has been reused.
    AuditUserDto:
      type: object
      properties:
        id:
          type: string
          example: 0b9f7c1e-3d52-4c8a-9a41-6e2f5d7b8c90
        name:
          type: string
          nullable: true
          example: ada@example.com
          description: "The name to display: the user's email address, with `(deleted)` for a deleted user. Only readers of the whole log see the domain of a deleted user's address. Null if the user was erased."
      required:
        - id
        - name
    AuditSubjectDto:
      type: object
      properties:
        type:
          type: string
          example: config
        id:
          type: string
          example: app.settings
        name:
          type: string
          nullable: true
          example: app.settings
          description: "The current name of the subject: a config key, a user's email address, a webhook's host, or the name of any other resource. Null if the subject was deleted or has no name."
        formerName:
          type: string
          example: ada@example.com
          description: If the subject is a deleted user who is not erased, or their role, the email address of that user. Only for readers of the whole log.
        projectId:
          type: string
          nullable: true
          example: 5a4f9d4e-2f0b-4a2a-8a65-3b1f0d9a7c55
        projectName:
          type: string
          nullable: true
          example: checkout
          description: The project name. For an environment, the name of the project it belongs to. Null if the project was deleted.
        environment:
          type: string
          nullable: true
          example: production
          description: The environment name. Null if the project is not an environment.
        places:
          description: The affected projects that you have access to. A changeset or promotion can affect several.
          type: array
          items:
            $ref: "#/components/schemas/AuditPlaceDto"
      required:
        - type
        - id
        - name
        - projectId
        - projectName
        - environment
        - places
    AuditSentenceDto:
      type: object
      properties:
        beforeName:
          type: string
          example: "update config "
        afterName:
          type: string
          example: ""
      required:
        - beforeName
        - afterName
    AuditDto:
      type: object
      properties:
        index:
          type: integer
          example: 42
          description: Log index of the command.
          format: int64
        at:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        actorId:
          type: string
          nullable: true
          description: The ID of the user who ran the command. Null for system commands.
        actorEmail:
          type: string
          nullable: true
          format: email
          example: ada@example.com
          description: The user's current email address. Null for system commands and deleted users.
        formerActorEmail:
          type: string
          example: ada@example.com
          description: The email address of a deleted user who is not erased. Only for readers of the whole log.
        user:
          nullable: true
          description: The user who acted. Unlike `actorId`, it is also set for a sign-in or sign-out. Null for the system.
          allOf:
            - $ref: "#/components/schemas/AuditUserDto"
        requestId:
          type: string
          example: 5c0ee6b2-9a51-4b0a-8f0f-3f6f0a7f6a11
        command:
          type: string
          description: type@version
          example: config.update@1
        subject:
          $ref: "#/components/schemas/AuditSubjectDto"
        outcome:
          type: string
          enum:
            - applied
            - rejected
        code:
          type: string
          nullable: true
          description: The problem code, if the command was rejected.
          example: null
        summary:
          type: string
          description: The description that was stored and hashed. Display `sentence` instead.
          example: update config app.settings
        sentence:
          description: The record as a sentence with names, split around the subject's `name`. If the subject has no name, `beforeName` holds the whole text. The wording can change in any release.
          allOf:
            - $ref: "#/components/schemas/AuditSentenceDto"
        versionBefore:
          type: integer
          nullable: true
          example: 3
          format: int64
        versionAfter:
          type: integer
          nullable: true
          example: 4
          format: int64
        previousHash:
          type: string
          pattern: ^[0-9a-f]{64}$
          example: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
          description: The hash of the previous record, or 64 zeros for the first record.
        hash:
          type: string
          pattern: ^[0-9a-f]{64}$
          example: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
          description: The SHA-256 hash of `previousHash` and all other fields.
      required:
        - index
        - at
        - actorId
        - actorEmail
        - user
        - requestId
        - command
        - subject
        - outcome
        - code
        - summary
        - sentence
        - versionBefore
        - versionAfter
        - previousHash
        - hash
    PageOfAuditDto:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/AuditDto"
        nextCursor:
          type: string
          nullable: true
          description: Pass as `cursor` to get the next page. Null on the last page.
      required:
        - items
        - nextCursor
    BrokenLinkDto:
      type: object
      properties:
        index:
          type: integer
          example: 17
          description: Log index of the first invalid record.
          format: int64
        reason:
          type: string
          example: "the hash does not match the record's columns: the record was modified"
      required:
        - index
        - reason
    AuditVerificationDto:
      type: object
      properties:
        valid:
          type: boolean
          example: true
        checked:
          type: integer
          example: 41
          description: The number of valid records, counted from the first.
          format: int64
        headIndex:
          type: integer
          example: 42
          description: Log index of the newest record, according to the replicated state.
          format: int64
        headHash:
          type: string
          pattern: ^[0-9a-f]{64}$
          example: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
        firstBroken:
          nullable: true
          description: The first broken link. Null if the chain is valid.
          allOf:
            - $ref: "#/components/schemas/BrokenLinkDto"
      required:
        - valid
        - checked
        - headIndex
        - headHash
        - firstBroken
    MirrorDto:
      type: object
      properties:
        isOn:
          type: boolean
          description: Whether REDIS_MIRROR is set on the responding node.
        isWriting:
          type: boolean
          description: Whether the responding node is the leader. Only the leader writes the mirror and knows its progress.
        index:
          type: integer
          nullable: true
          description: The log index up to which all changes are in Redis.
          format: int64
        pendingChanges:
          type: integer
          description: The number of configs whose latest change is not in Redis yet.
          format: int64
        behindMs:
          type: integer
          description: Milliseconds since the mirror was last up to date.
          format: int64
        writtenChanges:
          type: integer
          description: The number of changes that this node has written since it started.
          format: int64
        rebuilds:
          type: integer
          description: The number of rebuilds that this node has performed since it started.
          format: int64
        foreignClusterId:
          type: string
          nullable: true
          description: The ID of another cluster whose mirror is in this Redis. Nothing is written until a rebuild replaces that mirror.
      required:
        - isOn
        - isWriting
        - index
        - pendingChanges
        - behindMs
        - writtenChanges
        - rebuilds
        - foreignClusterId
    RestoredDto:
      type: object
      properties:
        index:
          type: integer
          example: 2843107235914
          description: The log index after the restore. It is far above the backup's index, so that indexes from the old cluster cannot be mistaken for indexes from the new one.
          format: int64
        stateHash:
          type: string
          example: 6a09e667f3bcc908b2fb1366ea957d3e3adec17512775099da2f590b0667322a
          description: The hash of the restored state. Equal to the backup's state hash.
        clusterId:
          type: string
          example: 1f2cbb55-9b04-4b1b-a6a1-6e7b0b4d3c55
          description: The ID of the new cluster.
        rows:
          type: integer
          example: 128
          description: The number of rows in the backup, including history.
          format: int64
        warnings:
          example: []
          description: Problems that need your attention, such as secrets that this node cannot decrypt.
          type: array
          items:
            type: string
      required:
        - index
        - stateHash
        - clusterId
        - rows
        - warnings
    ReadResultDto:
      type: object
      description: Has the fields of either ReadConfigDto or ReadSnapshotDto.
      properties:
        key:
          type: string
          example: app.settings
        version:
          type: integer
          example: 3
          format: int64
        hasSecrets:
          type: boolean
          description: True if the content includes secrets. Returned only in `items` and in the events of a watch.
        content:
          description: Any JSON value, exactly as it was accepted.
          example:
            port: 8080
          x-any-json: true
          x-nullable: true
          x-go-type: json.RawMessage
          x-go-type-skip-optional-pointer: true
        index:
          type: integer
          example: 42
          description: The log index of the latest change in the project. The items reflect all changes up to this index.
          format: int64
        unavailable:
          description: "The keys of configs that exist but are missing from `items`, because the node cannot decrypt their secrets. Returned only with `X-Config-Partial: true`."
          type: array
          items:
            type: string
        items:
          description: The configs of the project, sorted by key.
          type: array
          items:
            $ref: "#/components/schemas/ReadConfigDto"
      x-exact-schema:
        oneOf:
          - $ref: "#/components/schemas/ReadConfigDto"
          - $ref: "#/components/schemas/ReadSnapshotDto"
    ChangesetResultItemDto:
      type: object
      description: Has the fields of either ChangesetItemDto or DryRunItemDto.
      properties:
        projectId:
          type: string
          example: 5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90
        key:
          type: string
          pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
          maxLength: 255
          example: database.primary
        operation:
          type: string
          enum:
            - create
            - update
            - rollback
            - delete
          example: update
        version:
          type: integer
          minimum: 1
          example: 3
          nullable: true
          description: The version that the config would have, or null if the item has errors.
          format: int64
        previousVersion:
          type: integer
          minimum: 1
          example: 2
          nullable: true
          description: The current version, or null if the config does not exist.
          format: int64
        baseVersion:
          type: integer
          minimum: 1
          example: 3
          nullable: true
          description: The base project's config version that this config would be based on. Present for promotions, and for reverts that change it.
          format: int64
        previousSchema:
          nullable: true
          description: The schema before the change, or null if the config did not exist.
          allOf:
            - $ref: "#/components/schemas/NamedSchemaDto"
        schema:
          nullable: true
          description: The schema that the content is validated against, or null for a deletion. If the item has errors, this is the schema it was validated against.
          allOf:
            - $ref: "#/components/schemas/NamedSchemaDto"
        changes:
          description: The diff, in the same format as a version comparison. For `create` and `delete`, the whole content is added or removed.
          type: array
          items:
            $ref: "#/components/schemas/ChangeDto"
        isPlainData:
          type: boolean
          example: true
          description: Present if each `$template` on the `after` side of the diff is plain data, which services receive unchanged. If that side has none, this describes the `before` side.
        affectedRequests:
          description: Open or scheduled change requests that touch a value which this item changes. At most 20.
          type: array
          items:
            $ref: "#/components/schemas/AffectedRequestDto"
        expiryWarnings:
          description: The temporary changes whose values this item leaves without their expiry.
          type: array
          items:
            $ref: "#/components/schemas/ExpiryWarningDto"
        springWarnings:
          example:
            - In web, /a/b and /a.b are the same Spring property, a.b. Spring clients get only /a.b.
          description: Present if a field of the new content hides another one from Spring clients.
          type: array
          items:
            type: string
        partlyUndoes:
          description: Present if the items undo only part of an approved changeset, which needs no approval.
          allOf:
            - $ref: "#/components/schemas/PartlyUndoneDto"
        errors:
          description: The reasons why the item cannot be applied. Empty if it is valid.
          type: array
          items:
            $ref: "#/components/schemas/InputErrorDto"
      required:
        - projectId
        - key
        - operation
        - version
        - previousVersion
      x-exact-schema:
        oneOf:
          - $ref: "#/components/schemas/ChangesetItemDto"
          - $ref: "#/components/schemas/DryRunItemDto"
    ChangesetResultDto:
      type: object
      description: Has the fields of either ChangesetDryRunDto or ChangesetDto.
      properties:
        title:
          type: string
          minLength: 1
          maxLength: 200
          pattern: \S
          example: Move the database
        note:
          type: string
          nullable: true
          example: Switch to the new payment provider.
          description: The reason for the change.
        revertedBy:
          type: string
          nullable: true
          example: null
          description: The ID of the changeset that reverted this one.
        createdAt:
          type: string
          format: date-time
          example: 2026-01-31T12:00:00.000Z
        createdBy:
          type: string
          nullable: true
          example: 0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11
        createdByName:
          type: string
          nullable: true
          example: ada@example.com
          description: The user's current email address if you are allowed to see it, otherwise the part before the @. Null for the system and for deleted users.
        valid:
          type: boolean
          example: true
          description: Whether the same request would currently succeed without `dryRun`.
        items:
          type: array
          items:
            $ref: "#/components/schemas/ChangesetResultItemDto"
        growthBytes:
          type: integer
          format: int64
          example: 4096
          description: "With `earlierGrowthBytes`: the memory that this part and the earlier ones need together."
        warnings:
          description: Likely mistakes in a write, with risks first and at most 20 of each code. Omitted if there are none.
          type: array
          items:
            $ref: "#/components/schemas/WarningDto"
        id:
          type: string
          example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
        index:
          type: integer
          example: 42
          description: The log index at which the changeset was applied.
          format: int64
        isUndone:
          type: boolean
          example: true
          description: Present if the changeset is undone. Unlike `revertedBy`, it disappears when the undo is undone.
        isPartlyUndone:
          type: boolean
          example: true
          description: Present if only some of its values or configs are undone.
      required:
        - title
        - note
        - revertedBy
        - createdAt
        - createdBy
        - createdByName
        - items
      x-exact-schema:
        oneOf:
          - $ref: "#/components/schemas/ChangesetDryRunDto"
          - $ref: "#/components/schemas/ChangesetDto"
  headers:
    Cache-Control:
      description: Always `private, no-cache`. Revalidate with If-None-Match.
      schema:
        type: string
    Content-Encoding:
      description: gzip or br, if the client accepts it and the body is larger than 1 KiB. Each encoding has its own ETag.
      schema:
        type: string
    ETag:
      description: Use with If-Match and If-None-Match.
      schema:
        type: string
    ETag-1fe98:
      description: The current ETag.
      schema:
        type: string
    ETag-6c74e:
      description: Send this value in If-None-Match to revalidate.
      schema:
        type: string
    Location:
      description: The URL of the new resource.
      schema:
        type: string
    X-Config-Age:
      description: "With `consistency=local`: the maximum staleness of the response, in milliseconds."
      schema:
        type: integer
        format: int64
    X-Config-Index:
      description: The log index that the response reflects.
      schema:
        type: integer
        format: int64
    X-Config-Index-09958:
      description: The log index that this response reflects.
      schema:
        type: integer
        format: int64
    X-Config-Index-6b364:
      description: The log index that the node had applied when the stream started.
      schema:
        type: integer
        format: int64
    X-Config-Scope:
      description: Identifies the project and keys that the stream watches. Store it with the `id` of the last event, and send both in Last-Event-ID.
      schema:
        type: string
  parameters:
    Idempotency-Key:
      name: Idempotency-Key
      in: header
      description: A unique key that makes the request safe to retry. A retry with the same key returns the original result.
      required: false
      schema:
        type: string
        maxLength: 255
    If-Match:
      name: If-Match
      in: header
      description: Apply the change only if the resource's current ETag is this one, or one in this list. Otherwise returns 412.
      required: false
      schema:
        type: string
        example: '"42"'
    If-None-Match:
      name: If-None-Match
      in: header
      description: The ETag of an earlier response, in any encoding. Returns 304 if nothing has changed.
      required: false
      schema:
        type: string
    If-None-Match-a9455:
      name: If-None-Match
      in: header
      description: The ETag of an earlier response. Returns 304 if it is still current.
      required: false
      schema:
        type: string
    Last-Event-ID:
      name: Last-Event-ID
      in: header
      description: "Start after this log index: the `id` of the last event, or the X-Config-Index of a read. 0 starts with a resync. Defaults to the current index. Append the X-Config-Scope of the previous stream (`41-SCOPE`) to get a resync if the project or the keys differ."
      required: false
      schema:
        type: string
        example: "41"
    X-Config-Partial:
      name: X-Config-Partial
      in: header
      description: If `true`, a read of several configs lists any that the node cannot decrypt in `unavailable`, instead of failing with 503 `secrets-key-missing`.
      required: false
      schema:
        type: string
    accept:
      name: accept
      required: false
      in: query
      description: The comma-separated codes of the risks to accept, such as `config-emptied`. Any other risk returns 409 `risky-change`.
      schema:
        type: string
    apiKey:
      name: apiKey
      required: true
      in: path
      schema:
        type: string
      description: A project's API key.
      example: cfg_0123456789abcdefghijklmnopqrstuvwxyzABCDEFG
    changesetId:
      name: changesetId
      required: true
      in: path
      schema:
        type: string
      description: The changeset ID.
      example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
    confirm:
      name: confirm
      required: false
      in: query
      description: If true, confirms a change that the size guard would otherwise reject as suspicious.
      schema:
        type: boolean
    confirm-ac97a:
      name: confirm
      required: false
      in: query
      description: If true, accepts the risk `deletes-followed-config`.
      schema:
        type: boolean
    consistency:
      name: consistency
      required: false
      in: query
      description: "`linearizable` reflects every acknowledged write. `local` reads this node's state, which may be stale. Defaults to `linearizable`."
      schema:
        type: string
        enum:
          - linearizable
          - local
    consistency-d8d2e:
      name: consistency
      required: false
      in: query
      description: "`linearizable` (default) reflects every acknowledged write. `local` reads this node's state, which may be stale."
      schema:
        enum:
          - linearizable
          - local
        type: string
    consumerId:
      name: consumerId
      required: true
      in: path
      schema:
        type: string
      description: The ID of the project or environment that the config is shared with.
      example: 9a4e6d10-2b3c-4e8f-a1d7-6c5b0f8e2a44
    content:
      name: content
      required: false
      in: query
      description: If false, items do not include `content`, and pages are limited only by `limit`, not by response size. Defaults to `true`.
      schema:
        type: string
        enum:
          - "true"
          - "false"
    cursor:
      name: cursor
      required: false
      in: query
      description: The `nextCursor` of the previous page.
      schema:
        type: string
    deliveryId:
      name: deliveryId
      required: true
      in: path
      schema:
        type: string
      description: The delivery ID, as sent in the `webhook-id` header.
      example: 0d7c7c0f-1a22-4a6c-9d55-7f8a1f0e8a52-3416801935882-b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10
    dryRun:
      name: dryRun
      required: false
      in: query
      schema:
        type: boolean
      description: Preview what would be deleted and which instances use it, without deleting anything. If-Match is ignored. Defaults to `false`.
    emergency:
      name: emergency
      required: false
      in: query
      description: The reason for bypassing approval in a protected project. The change stays flagged for all project members until another user acknowledges it.
      schema:
        maxLength: 500
        example: Checkout is down.
        type: string
    environments:
      name: environments
      required: false
      in: query
      description: If true, `projectId` includes the project's environments that you can access. Defaults to `false`.
      schema:
        type: string
        enum:
          - "true"
          - "false"
    expectedVersion:
      name: expectedVersion
      required: false
      in: query
      description: Only apply the change if this is the current version. If-Match does the same with an ETag. If you send both, both must match.
      schema:
        minimum: 1
        maximum: 2147483647
        example: 3
        type: integer
        format: int64
    format:
      name: format
      required: false
      in: query
      description: With `text`, returns the exact bytes of a config whose content is a string, as `text/plain` in UTF-8. Any other content is rejected with `config-not-text`. Takes precedence over `raw`.
      schema:
        type: string
        enum:
          - text
    group:
      name: group
      required: true
      in: query
      description: The group name, exactly as the identity provider reports it. Entra uses IDs, and Keycloak names may start with a slash.
      schema:
        minLength: 1
        maxLength: 250
        example: shop-developers
        type: string
    ids:
      name: ids
      required: false
      in: query
      description: "Return only the items with these IDs: a comma-separated list of up to 200."
      schema:
        type: string
    key:
      name: key
      required: true
      in: path
      schema:
        type: string
      description: "The config key: letters, digits, dots, dashes and underscores."
      example: app
    key-fff17:
      name: key
      required: false
      in: query
      description: Only return the shares of the config with this key.
      schema:
        maxLength: 255
        pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$
        example: database.primary
        type: string
    keys:
      name: keys
      required: false
      in: query
      description: A comma-separated list of up to 200 config keys, such as `app.settings,database`. Configs that do not exist are omitted. Defaults to all configs.
      schema:
        type: string
    keys-dc0a3:
      name: keys
      required: false
      in: query
      description: A comma-separated list of up to 200 config keys, such as `app.settings,database`. A key can be watched before its config exists. Defaults to all configs.
      schema:
        type: string
    label:
      name: label
      required: true
      in: path
      description: "`main` or `master`. Both mean the current values."
      schema:
        example: main
        type: string
    limit:
      name: limit
      required: false
      in: query
      description: The maximum number of items to return. Defaults to `50`.
      schema:
        minimum: 1
        maximum: 200
        type: integer
        format: int64
    maxStaleness:
      name: maxStaleness
      required: false
      in: query
      description: "With `consistency=local`: fail if the node's state may be older than this."
      schema:
        example: 500ms
        type: string
    minIndex:
      name: minIndex
      required: false
      in: query
      description: Wait until the node has applied this log index (the X-Config-Index of an earlier response).
      schema:
        minimum: 0
        type: integer
        format: int64
    minIndex-22386:
      name: minIndex
      required: false
      in: query
      schema:
        type: integer
        minimum: 0
        format: int64
      description: Wait until the node has applied this log index.
    minIndex-653ab:
      name: minIndex
      required: false
      in: query
      description: Wait until the node has applied this log index.
      schema:
        type: integer
        minimum: 0
        format: int64
    name:
      name: name
      required: true
      in: path
      schema:
        type: string
      description: The secret's name, in the same format as a config key.
      example: db-password
    names:
      name: names
      required: true
      in: path
      description: Application names, separated by commas. A later one wins.
      schema:
        example: orders
        type: string
    nodeId:
      name: nodeId
      required: true
      in: path
      schema:
        type: string
      description: The node's NODE_ID.
      example: node-2
    note:
      name: note
      required: false
      in: query
      description: The reason for the change. Shown in the history and the audit log.
      schema:
        maxLength: 500
        nullable: true
        example: The payment provider migrates on Monday.
        type: string
    profiles:
      name: profiles
      required: true
      in: path
      description: Profiles, separated by commas. A later one wins.
      schema:
        example: default
        type: string
    projectId:
      name: projectId
      required: true
      in: path
      schema:
        type: string
      description: The project ID.
      example: a63db2fc-a0cd-45d7-83c0-4a13991cab88
    q:
      name: q
      required: false
      in: query
      description: Return only items that contain this text (case-insensitive).
      schema:
        type: string
    raw:
      name: raw
      required: false
      in: query
      description: If true, returns only the content of a single config, without its key and version. Generated clients cannot parse that response. Defaults to `false`.
      schema:
        type: string
        enum:
          - "true"
          - "false"
    requestId:
      name: requestId
      required: true
      in: path
      schema:
        type: string
      description: The change request ID.
      example: 3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2
    resolvePlaceholders:
      name: resolvePlaceholders
      required: false
      in: query
      description: If false, a text config is returned as it is stored.
      schema:
        type: string
        enum:
          - "true"
          - "false"
    schemaId:
      name: schemaId
      required: true
      in: path
      schema:
        type: string
      description: The schema ID.
      example: d797546d-bd75-40f5-99bc-cff2e3fde7ee
    sort:
      name: sort
      required: false
      in: query
      description: "Sort by name (users by email address), case-insensitively and in natural order: `team-9` comes before `team-10`. The default is by ID."
      schema:
        type: string
        enum:
          - name
    strict:
      name: strict
      required: false
      in: query
      description: Also refuse a change that could not be checked (`not-checked`). A dry run is then refused as the write would be.
      schema:
        type: boolean
    teamId:
      name: teamId
      required: true
      in: path
      schema:
        type: string
      description: The team ID.
      example: 3d1c9b52-6a7e-4c1f-8b0d-5e2f7a9c4d33
    teamId-85830:
      name: teamId
      required: true
      in: query
      description: To find it, use `GET /v1/teams?name=NAME`.
      schema:
        example: 3b9d6c1a-2e4f-4a7b-8c5d-6e1f0a9b7c33
        type: string
    useDefaultLabel:
      name: useDefaultLabel
      required: false
      in: query
      description: If present, with any value, a path of three segments ends in the name of a text config, not a label.
      schema:
        type: string
    userId:
      name: userId
      required: true
      in: path
      schema:
        type: string
      description: The user ID.
      example: 45bd13d1-fafc-4307-a6e7-b8841f0b57fd
    version:
      name: version
      required: true
      in: path
      schema:
        type: integer
        format: int64
      description: The version number, starting at 1.
      example: 1
    wait:
      name: wait
      required: false
      in: query
      description: How long to wait for a change, such as `10s`. Requires `waitIndex`. Defaults to 30s, with a maximum of 5m.
      schema:
        type: string
    waitIndex:
      name: waitIndex
      required: false
      in: query
      description: "Long polling: wait until the config changes after this log index (the X-Config-Index of an earlier response). If `wait` elapses first, returns 304, or 404 if the config does not exist."
      schema:
        minimum: 0
        type: integer
        format: int64
    webhookId:
      name: webhookId
      required: true
      in: path
      schema:
        type: string
      description: The webhook ID.
      example: b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10
  responses:
    changeset-not-found:
      description: "`changeset-not-found`: Changeset not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    config-not-found:
      description: "`config-not-found`: Config not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    config-not-permitted:
      description: "`config-not-permitted`: Config not permitted."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    config-not-renderable:
      description: "`config-not-renderable`: Config cannot be rendered. `config-not-text`: Config is not text."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    config-not-text:
      description: "`config-not-text`: Config is not text."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    email-taken:
      description: "`email-taken`: Email address already in use."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    forbidden:
      description: "`forbidden`: Permission denied."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    forbidden-ed677:
      description: "`forbidden`: Permission denied. `approval-required`: Approval required."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    internal-error:
      description: "`internal-error`: Internal server error."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    invalid-api-key:
      description: "`invalid-api-key`: Invalid API key."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    last-voter:
      description: "`last-voter`: Last voter. `quorum-at-risk`: Quorum at risk. `membership-change-pending`: Membership change in progress. `replicas-come-and-go`: Membership is automatic with a shared database."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    malformed-json:
      description: "`malformed-json`: Malformed JSON. `validation-failed`: Validation failed."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    member-not-found:
      description: "`member-not-found`: Node not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    name-taken:
      description: "`name-taken`: Name already in use. `version-conflict`: Version conflict."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    no-leader:
      description: "`no-leader`: No leader. `not-ready`: Node not ready. `overloaded`: Node overloaded. `timeout`: Operation timed out. `too-stale`: State too stale. `index-not-reached`: Log index not reached."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    no-leader-146e9:
      description: "`no-leader`: No leader. `not-ready`: Node not ready. `overloaded`: Node overloaded. `timeout`: Operation timed out. `cluster-upgrading`: Cluster upgrade in progress."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    no-leader-19990:
      description: "`no-leader`: No leader. `not-ready`: Node not ready. `overloaded`: Node overloaded. `timeout`: Operation timed out. `secrets-key-missing`: Encryption key missing."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    no-leader-5643f:
      description: "`no-leader`: No leader. `not-ready`: Node not ready. `overloaded`: Node overloaded. `timeout`: Operation timed out. `secrets-key-missing`: Encryption key missing. `cluster-upgrading`: Cluster upgrade in progress."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    no-leader-e9c6f:
      description: "`no-leader`: No leader. `not-ready`: Node not ready. `overloaded`: Node overloaded. `timeout`: Operation timed out."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    outcome-unknown:
      description: "`outcome-unknown`: Outcome unknown."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    payload-too-large:
      description: "`payload-too-large`: Request body too large."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    project-not-found:
      description: "`project-not-found`: Project not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    project-not-found-1bec5:
      description: "`project-not-found`: Project not found. `config-not-found`: Config not found. `schema-not-found`: Schema not found. `revision-not-found`: Revision not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    project-not-found-43d30:
      description: "`project-not-found`: Project not found. `role-not-found`: Role not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    project-not-found-5f917:
      description: "`project-not-found`: Project not found. `share-not-found`: Share not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    project-not-found-6778b:
      description: "`project-not-found`: Project not found. `webhook-not-found`: Webhook not found. `delivery-not-found`: Delivery not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    project-not-found-70f78:
      description: "`project-not-found`: Project not found. `team-not-found`: Team not found. `role-not-found`: Role not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    project-not-found-7d801:
      description: "`project-not-found`: Project not found. `config-not-found`: Config not found. `revision-not-found`: Revision not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    project-not-found-9135e:
      description: "`project-not-found`: Project not found. `config-not-found`: Config not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    project-not-found-a0fcf:
      description: "`project-not-found`: Project not found. `config-not-found`: Config not found. `schema-not-found`: Schema not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    project-not-found-a48dc:
      description: "`project-not-found`: Project not found. `secret-not-found`: Secret not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    project-not-found-a6429:
      description: "`project-not-found`: Project not found. `webhook-not-found`: Webhook not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    rate-limited:
      description: "`rate-limited`: Too many requests."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    request-changed:
      description: "`request-changed`: Change request was edited. `request-closed`: Change request is closed. `request-not-ready`: Change request cannot be published."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    request-not-found:
      description: "`request-not-found`: Change request not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    request-not-found-36883:
      description: "`request-not-found`: Change request not found. `project-not-found`: Project not found. `config-not-found`: Config not found. `schema-not-found`: Schema not found. `revision-not-found`: Revision not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    request-timeout:
      description: "`request-timeout`: Request timeout."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    role-exists:
      description: "`role-exists`: User is already a project member."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    rollout-not-found:
      description: "`rollout-not-found`: Rollout not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    rollout-not-ready:
      description: "`rollout-not-ready`: Rollout cannot take this step."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    route-not-found:
      description: "`route-not-found`: Route not found. `label-not-found`: Label not found. `config-not-found`: Config not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    schema-not-found:
      description: "`schema-not-found`: Schema not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    secrets-key-missing:
      description: "`secrets-key-missing`: Encryption key missing. `no-leader`: No leader. `not-ready`: Node not ready. `overloaded`: Node overloaded. `too-stale`: State too stale. `index-not-reached`: Log index not reached. `timeout`: Operation timed out."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    source-less-protected:
      description: "`source-less-protected`: Shared config is less protected than its consumer. `would-weaken`: Request would weaken the project."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    stages-required:
      description: "`stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-emergencies`: Too many unacknowledged emergency changes. `version-conflict`: Version conflict. `state-too-large`: Memory budget exceeded. `too-many-secrets`: Secret limit reached. `risky-change`: Risky change."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    stages-required-01015:
      description: "`stages-required`: Rollout required. `rollout-running`: Config is in a rollout. `suspicious-change`: Suspicious change. `config-linked`: Config is linked. `too-many-copies`: Too many copies of shared configs. `link-conflict`: Config cannot be shared or linked. `too-many-emergencies`: Too many unacknowledged emergency changes. `version-conflict`: Version conflict. `key-taken`: Config key already exists. `state-too-large`: Memory budget exceeded. `too-many-secrets`: Secret limit reached. `risky-change`: Risky change."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    team-not-found:
      description: "`team-not-found`: Team not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    team-not-found-6ea15:
      description: "`team-not-found`: Team not found. `user-not-found`: User not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    too-many-webhooks:
      description: "`too-many-webhooks`: Too many webhooks."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    unauthenticated:
      description: "`unauthenticated`: Authentication required. `token-expired`: Token expired."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    unauthenticated-9ed99:
      description: "`unauthenticated`: Authentication required. `token-expired`: Token expired. `invalid-credentials`: Invalid email or password."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    unsupported-media-type:
      description: "`unsupported-media-type`: Unsupported media type."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    user-not-found:
      description: "`user-not-found`: User not found."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    validation-failed:
      description: "`validation-failed`: Validation failed. `malformed-json`: Malformed JSON."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    validation-failed-81c09:
      description: "`validation-failed`: Validation failed."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    value-not-representable:
      description: "`value-not-representable`: Value not representable. `idempotency-mismatch`: Idempotency-Key reused."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    value-not-representable-08a06:
      description: "`value-not-representable`: Value not representable. `idempotency-mismatch`: Idempotency-Key reused. `content-invalid`: Content does not match its schema. `validation-cut-off`: Validation limit exceeded."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    value-not-representable-25ec2:
      description: "`value-not-representable`: Value not representable. `validation-cut-off`: Validation limit exceeded."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    value-not-representable-2bd4c:
      description: "`value-not-representable`: Value not representable. `idempotency-mismatch`: Idempotency-Key reused. `webhook-address-refused`: Webhook address not allowed."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    value-not-representable-333d9:
      description: "`value-not-representable`: Value not representable. `idempotency-mismatch`: Idempotency-Key reused. `schema-invalid`: Invalid schema."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    value-not-representable-7af60:
      description: "`value-not-representable`: Value not representable."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    version-conflict:
      description: "`version-conflict`: Version conflict."
      headers:
        ETag:
          $ref: "#/components/headers/ETag-1fe98"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    version-conflict-28677:
      description: "`version-conflict`: Version conflict."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    version-gone:
      description: "`version-gone`: Version content is gone."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    version-required:
      description: "`version-required`: Precondition required."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
    webhook-disabled:
      description: "`webhook-disabled`: Webhook disabled. `webhook-busy`: Too many queued deliveries."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/ProblemDto"
