openapi: 3.1.0
info:
  title: Delayline console
  version: '1'
  description: >-
    The JSON API of `delayline console`. POST requests need --allow-changes and are limited to 64 KiB. GET requests time
    out after 20 s. Strings in responses are truncated after 65,536 characters. Ignore fields that you do not know.
  license: { name: Apache 2.0, identifier: Apache-2.0 }
servers: [{ url: / }]
security: [{ token: [] }]

paths:
  /api/session:
    get:
      operationId: getSession
      summary: What the console permits, and the installation it serves
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Session' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/topics:
    get:
      operationId: listTargetTopics
      summary: The first 2,000 existing topics that are allowed as targets, by name
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/TargetTopics' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/names:
    get:
      operationId: checkNames
      summary: The likely typing mistakes in a target topic and an id
      parameters:
        - { name: topic, in: query, required: true, schema: { type: string } }
        - { name: id, in: query, schema: { type: string } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/NameCheck' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/time:
    get:
      operationId: previewTime
      summary: What a time argument means
      parameters:
        - { name: text, in: query, required: true, schema: { $ref: '#/components/schemas/TimeArgument' } }
        - {
            name: due,
            in: query,
            description: A due time to compare with.,
            schema: { $ref: '#/components/schemas/TimeArgument' },
          }
        - { name: countsBack, in: query, description: As for `since`., schema: { type: boolean, default: false } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/TimePreview' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/overview:
    get:
      operationId: getOverview
      summary: Health, pipeline, history, replicas and cost, from cached readings
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Overview' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/schedule:
    get:
      operationId: getHistogram
      summary: Counts of due records, in at most 1,500 buckets
      parameters:
        - { name: from, in: query, required: true, schema: { $ref: '#/components/schemas/TimeArgument' } }
        - { name: to, in: query, required: true, schema: { $ref: '#/components/schemas/TimeArgument' } }
        - { name: stepMinutes, in: query, schema: { type: integer, minimum: 1, maximum: 1440, default: 60 } }
        - name: topic
          in: query
          description: Counts one target by reading its messages for up to 10 s. An unknown topic without any is an error.
          schema: { type: string }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Histogram' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/purges:
    get:
      operationId: listPurges
      summary: The active purges, oldest first
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/PurgeList' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/schedule/bursts:
    get:
      operationId: getBursts
      summary: Bursts of the next 31 days that the running replicas cannot deliver within 2 s
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/BurstForecast' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/schedule/overdue:
    get:
      operationId: countOverdueMessages
      summary: The messages that are over 2 s late. They are searched only if the replicas are stopped or behind.
      parameters:
        - { name: topic, in: query, schema: { type: string } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Overdue' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/schedule/messages:
    get:
      operationId: listParkedMessages
      summary: Pending messages by due time, without payloads
      parameters:
        - { name: from, in: query, required: true, schema: { $ref: '#/components/schemas/TimeArgument' } }
        - { name: to, in: query, required: true, schema: { $ref: '#/components/schemas/TimeArgument' } }
        - name: overdueSince
          in: query
          description: Begins the list at this past time. Otherwise, it begins no earlier than now.
          schema: { $ref: '#/components/schemas/TimeArgument' }
        - { name: topic, in: query, schema: { type: string } }
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/PendingPage' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/series:
    get:
      operationId: listSeries
      summary: The series that have not ended, by target and id, each with its next occurrence
      parameters:
        - { name: topic, in: query, schema: { type: string } }
        - { name: show, in: query, schema: { type: string, enum: [running, overdue], default: running } }
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/SeriesPage' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/series/details:
    get:
      operationId: getSeries
      summary: The latest series with this id, and its next ten occurrences
      parameters:
        - { name: topic, in: query, required: true, schema: { type: string } }
        - { name: id, in: query, required: true, schema: { type: string } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Series' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/series/stop:
    post:
      operationId: stopSeries
      summary: Stop a series and wait up to 20 s for the result
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/StopRequest' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/ChangeResult' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/messages:
    get:
      operationId: findMessage
      summary: Find a message by handle, by origin, or by target topic and id
      parameters:
        - { name: handle, in: query, schema: { type: string } }
        - { name: origin, in: query, schema: { type: string } }
        - { name: topic, in: query, schema: { type: string } }
        - { name: id, in: query, schema: { type: string } }
        - { name: due, in: query, schema: { $ref: '#/components/schemas/TimeArgument' } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/FindResult' } } }
        default: { $ref: '#/components/responses/Error' }
    post:
      operationId: sendMessage
      summary: Send a message to the first delay topic
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/SendRequest' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/SentMessage' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/messages/cancel:
    post:
      operationId: cancelMessage
      summary: Cancel a message and wait up to 20 s for the result
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/CancelRequest' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/ChangeResult' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/messages/reschedule:
    post:
      operationId: rescheduleMessage
      summary: Reschedule a message and wait up to 20 s for the result
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/RescheduleRequest' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/ChangeResult' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/dead-letters:
    get:
      operationId: listDeadLetters
      summary: Dead letters, newest first, and their groups
      parameters:
        - { name: code, in: query, schema: { type: string } }
        - { name: target, in: query, schema: { type: string } }
        - { name: position, in: query, schema: { type: string } }
        - { name: since, in: query, schema: { $ref: '#/components/schemas/TimeArgument' } }
        - { name: until, in: query, schema: { $ref: '#/components/schemas/TimeArgument' } }
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/DeadLetterPage' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/dead-letters/record:
    get:
      operationId: getDeadLetter
      summary: The dead letter at a position such as delay.dlt-0-17
      parameters:
        - { name: position, in: query, required: true, schema: { type: string } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/DeadLetter' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/dead-letters/warnings:
    get:
      operationId: getResendWarnings
      summary: A dry run of a resend, whose warnings name the withdrawn messages
      parameters:
        - { name: code, in: query, schema: { type: string } }
        - { name: target, in: query, schema: { type: string } }
        - { name: position, in: query, schema: { type: string } }
        - { name: since, in: query, schema: { $ref: '#/components/schemas/TimeArgument' } }
        - { name: until, in: query, schema: { $ref: '#/components/schemas/TimeArgument' } }
        - { name: newTarget, in: query, schema: { type: string } }
        - { name: newDue, in: query, schema: { $ref: '#/components/schemas/TimeArgument' } }
        - { name: deliverNow, in: query, schema: { $ref: '#/components/schemas/DeliverNow' } }
        - { name: unset, in: query, schema: { type: string } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/ResendWarnings' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/dead-letters/resend:
    get:
      operationId: getResendStatus
      summary: The progress of the current or last resend
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/ResendStatus' } } }
        default: { $ref: '#/components/responses/Error' }
    post:
      operationId: resendDeadLetters
      summary: Start resending the matching dead letters that are not dismissed, each at most once
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/ResendRequest' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/ResendStatus' } } }
        default: { $ref: '#/components/responses/Error' }
  /api/dead-letters/dismiss:
    post:
      operationId: dismissDeadLetters
      summary: Dismiss the matching dead letters that were not resent, or undo that
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/DismissRequest' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/DismissResult' } } }
        default: { $ref: '#/components/responses/Error' }

components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: The token in the address that the console prints, or that of --token-file or CONSOLE_TOKEN.
  parameters:
    cursor: { name: cursor, in: query, description: The `next` of the previous page., schema: { type: string } }
    limit: { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 200, default: 25 } }
  responses:
    Error:
      description: >-
        400 invalid parameter, 401 missing or wrong token, 403 read-only console or refused Host or Origin, 404 no such
        record, 409 a resend is running, 413 body too large, 415 body not JSON, 503 Kafka or AWS unavailable.
      content: { application/json: { schema: { $ref: '#/components/schemas/Error' } } }
  schemas:
    TimeArgument:
      type: string
      description: RFC 3339, epoch milliseconds, or a duration from now. For `since` and `until`, a duration counts back.
      examples: ['2030-01-01T09:00:00Z', 30m]
    HealthLevel: { type: string, enum: [HEALTHY, CHECKING, WARNING, CRITICAL] }
    ChangeOutcome:
      type: string
      enum: [CANCELLED, MOVED, STOPPED, TOO_LATE, NOT_FOUND, UNCONFIRMED, REJECTED, TIMED_OUT]
    Error:
      type: object
      required: [error]
      properties:
        error: { type: string }
        suggestions:
          type: array
          description: For a duration with a sign, the times that may be meant.
          items: { $ref: '#/components/schemas/TimeSuggestion' }
    TimeSuggestion:
      type: object
      required: [text, meaning]
      properties:
        text: { $ref: '#/components/schemas/TimeArgument' }
        meaning: { type: string, examples: [2h later than before] }
    Session:
      type: object
      required:
        [
          name,
          allowChanges,
          showPayloads,
          cancellation,
          delayTopics,
          table,
          shortDelayMaxMillis,
          leadMillis,
          horizonMillis,
        ]
      properties:
        name: { type: string, description: "The table's name, and the consumer group's if it differs." }
        allowChanges: { type: boolean }
        showPayloads: { type: boolean }
        cancellation: { type: boolean }
        delayTopics: { type: array, items: { type: string } }
        table: { type: string }
        shortDelayMaxMillis: { type: integer }
        leadMillis: { type: integer }
        horizonMillis: { type: [integer, 'null'], description: The replicas' longest delay; null if it is unknown. }
    DeliverNow:
      type: string
      enum: ['true', 'false']
      description: Accepts a new due time that is over a minute past, which is otherwise refused.
    TimePreview:
      type: object
      required: [time, aheadMillis, description, past]
      properties:
        time: { type: string, format: date-time }
        aheadMillis: { type: integer, description: The time from now; negative in the past. }
        description: { type: string, examples: ['2 h from now, 3 h earlier than before'] }
        past: { type: boolean, description: A change to this time needs `deliverNow`. }
    NameCheck:
      type: object
      required: [problems]
      properties:
        problems: { type: array, items: { type: string } }
    TargetTopics:
      type: object
      required: [topics]
      properties:
        topics: { type: array, items: { type: string } }
    Overview:
      type: object
      description: The rates are averages over the last minute. The history has a point every 2 s for up to 15 minutes.
      required: [health, services, rates, history, replicas, cost]
      properties:
        health: { $ref: '#/components/schemas/Health' }
        services: { $ref: '#/components/schemas/Services' }
        rates: { oneOf: [{ $ref: '#/components/schemas/Rates' }, { type: 'null' }] }
        history: { type: array, items: { $ref: '#/components/schemas/Point' } }
        replicas:
          type: object
          required: [value, error]
          properties:
            value: { type: [array, 'null'], items: { $ref: '#/components/schemas/Replica' } }
            error: { type: [string, 'null'] }
        cost: { $ref: '#/components/schemas/Cost' }
    Health:
      type: object
      required: [level, reasons]
      properties:
        level: { $ref: '#/components/schemas/HealthLevel' }
        reasons: { type: array, items: { $ref: '#/components/schemas/HealthReason' } }
    HealthReason:
      type: object
      description: The runbook is served at /manual/ops/runbooks/{runbook}.md.
      required: [level, text, runbook]
      properties:
        level: { $ref: '#/components/schemas/HealthLevel' }
        text: { type: string }
        runbook: { type: string }
    Services:
      type: object
      description: Each source has a value or an error. Both are null in the first response after an idle minute, so repeat the request.
      required: [consumerLag, promotion, queue, burstQueue, backlog]
      properties:
        consumerLag:
          type: object
          required: [value, error]
          properties:
            value: { type: [integer, 'null'] }
            error: { type: [string, 'null'] }
        promotion:
          type: object
          required: [value, error]
          properties:
            value: { oneOf: [{ $ref: '#/components/schemas/Promotion' }, { type: 'null' }] }
            error: { type: [string, 'null'] }
        queue:
          type: object
          required: [value, error]
          properties:
            value: { oneOf: [{ $ref: '#/components/schemas/QueueDepth' }, { type: 'null' }] }
            error: { type: [string, 'null'] }
        burstQueue:
          type: object
          description: The counts are zero if no burst queue is configured.
          required: [value, error]
          properties:
            value: { oneOf: [{ $ref: '#/components/schemas/QueueDepth' }, { type: 'null' }] }
            error: { type: [string, 'null'] }
        backlog:
          type: object
          required: [value, error]
          properties:
            value: { oneOf: [{ $ref: '#/components/schemas/Backlog' }, { type: 'null' }] }
            error: { type: [string, 'null'] }
    Promotion:
      type: object
      required: [lagSeconds, shards]
      properties:
        lagSeconds: { type: integer }
        shards: { type: integer }
    QueueDepth:
      type: object
      description: Approximate counts of SQS messages. Each holds one bundle of records.
      required: [delayed, visible, inFlight]
      properties:
        delayed: { type: integer }
        visible: { type: integer }
        inFlight: { type: integer }
    Backlog:
      type: object
      description: Approximate counts of records due within 1m, 15m, 1h, 1d and 7d (cumulative), and later.
      required: [asOf, remaining, waiting, cancelled, lastDue]
      properties:
        asOf: { type: string, format: date-time }
        remaining: { type: integer, description: All records that are neither cancelled nor moved }
        waiting: { type: object, additionalProperties: { type: integer } }
        cancelled: { type: object, additionalProperties: { type: integer } }
        lastDue: { type: [string, 'null'], format: date-time }
    Overdue:
      type: object
      description: The notes say why the number may be wrong.
      required: [messages, atLeast, oldestDue, notes]
      properties:
        messages: { type: integer }
        atLeast: { type: boolean, description: The count ran out of time or failed. }
        oldestDue: { type: [string, 'null'], format: date-time }
        notes: { type: array, items: { type: string } }
    Rates:
      type: object
      description: Events per second, summed over the replicas that responded.
      required: [accepted, parked, promoted, dequeued, delivered, rejected, sqsThrottles, dynamodbThrottles]
      properties:
        accepted: { type: number }
        parked: { type: number }
        promoted: { type: number }
        dequeued: { type: number }
        delivered: { type: number }
        rejected: { type: number }
        sqsThrottles: { type: number }
        dynamodbThrottles: { type: number }
    Point:
      type: object
      description: Lateness is that of the slowest replica.
      required: [time, latenessMillis, rates]
      properties:
        time: { type: string, format: date-time }
        latenessMillis: { $ref: '#/components/schemas/Lateness' }
        rates: { oneOf: [{ $ref: '#/components/schemas/Rates' }, { type: 'null' }] }
    Lateness:
      type: object
      description: Covers one minute. The values are null if it had no deliveries.
      required: [p50, p99, max]
      properties:
        p50: { type: [number, 'null'] }
        p99: { type: [number, 'null'] }
        max: { type: [number, 'null'] }
    Replica:
      type: object
      required: [address, status]
      properties:
        address: { type: string }
        status:
          type: object
          required: [value, error]
          properties:
            value: { oneOf: [{ $ref: '#/components/schemas/ReplicaStatus' }, { type: 'null' }] }
            error: { type: [string, 'null'] }
    ReplicaStatus:
      type: object
      description: A subset of the replica's own /api/status.
      required: [state, whyNotReady, problems, held, partitions, latenessMillis, records, clockSkewSeconds]
      properties:
        state: { type: string }
        whyNotReady: { type: array, items: { type: string } }
        problems: { type: array, items: { type: string } }
        held: { type: integer }
        partitions: { $ref: '#/components/schemas/PartitionCounts' }
        latenessMillis: { $ref: '#/components/schemas/Lateness' }
        records: { $ref: '#/components/schemas/RecordTotals' }
        clockSkewSeconds: { type: number }
        cancelWaitSeconds: { type: integer }
    PartitionCounts:
      type: object
      required: [assigned, paused]
      properties:
        assigned: { type: integer }
        paused: { type: integer }
    RecordTotals:
      type: object
      required: [accepted, delivered]
      properties:
        accepted: { type: integer }
        delivered: { type: integer }
    Cost:
      type: object
      description: The cost of AWS requests in USD. Each figure is null until it can be measured.
      required: [shortPerMillion, parkedPerMillion, indexPerMillion, perMonth]
      properties:
        shortPerMillion: { type: [number, 'null'] }
        parkedPerMillion: { type: [number, 'null'] }
        indexPerMillion: { type: [number, 'null'] }
        perMonth: { type: [number, 'null'] }
    Histogram:
      type: object
      description: The note explains how the records were counted, and the warnings why some may be missing.
      required: [from, to, stepSeconds, buckets, atLeast, hasSeries, note, warnings]
      properties:
        from: { type: string, format: date-time }
        to: { type: string, format: date-time }
        stepSeconds: { type: integer }
        buckets: { type: array, items: { $ref: '#/components/schemas/Bucket' } }
        atLeast: { type: boolean, description: The count ran out of time. }
        hasSeries: { type: boolean, description: A series runs. The buckets have only its next occurrence. }
        note: { type: string }
        warnings: { type: array, items: { type: string } }
    Bucket:
      type: object
      required: [start, records, bytes, cancelled, peakMinuteRecords, peakMinute]
      properties:
        start: { type: string, format: date-time }
        records: { type: integer }
        bytes: { type: integer }
        cancelled: { type: integer }
        peakMinuteRecords: { type: integer }
        peakMinute: { type: [string, 'null'], format: date-time }
    BurstForecast:
      type: object
      description: The first 100 minutes in which records would be more than 2 s late at the assumed rate.
      required: [replicas, recordsPerSecond, bursts]
      properties:
        replicas: { type: integer }
        recordsPerSecond: { type: integer }
        bursts: { type: array, items: { $ref: '#/components/schemas/Burst' } }
    Burst:
      type: object
      required: [minute, records, latenessMillis]
      properties:
        minute: { type: string, format: date-time }
        records: { type: integer }
        latenessMillis: { type: integer }
    PendingPage:
      type: object
      description: A page can be short or empty although more follow; its last note then says so. The other notes say why messages may be missing.
      required: [from, to, messages, next, searchedTo, complete, notes]
      properties:
        from: { type: string, format: date-time }
        to: { type: string, format: date-time }
        messages: { type: array, items: { $ref: '#/components/schemas/Message' } }
        next: { type: [string, 'null'] }
        searchedTo: { type: string, format: date-time }
        complete: { type: boolean }
        notes: { type: array, items: { type: string } }
    Message:
      type: object
      description: The content is null if it is stored in chunks.
      required: [topic, partition, id, due, origin, written, content, chunks]
      properties:
        topic: { type: string }
        partition: { type: [integer, 'null'] }
        id: { type: string }
        due: { type: string, format: date-time }
        origin: { type: string }
        written: { type: string, format: date-time }
        content: { oneOf: [{ $ref: '#/components/schemas/Record' }, { type: 'null' }] }
        chunks: { type: [object, 'null'] }
    Record:
      type: object
      description: The key, the value and the values of users' headers are null without --payload. Binary data is hexadecimal.
      required: [keyBytes, valueBytes, key, value, headers]
      properties:
        keyBytes: { type: [integer, 'null'] }
        valueBytes: { type: [integer, 'null'] }
        key: { type: [string, 'null'] }
        value: { type: [string, 'null'] }
        headers: { type: array, items: { $ref: '#/components/schemas/Header' } }
    Header:
      type: object
      required: [name, value]
      properties:
        name: { type: string }
        value: { type: [string, 'null'] }
    FindResult:
      type: object
      description: Has at least one message, newest first, or else followed by its replacements. The warnings say why the result may be incomplete.
      required: [found, messages, history, warnings]
      properties:
        found: { type: boolean }
        series: { oneOf: [{ $ref: '#/components/schemas/Series' }, { type: 'null' }] }
        messages: { type: array, items: { $ref: '#/components/schemas/MessageStatus' } }
        history: { type: array, items: { $ref: '#/components/schemas/HistoryEvent' } }
        warnings: { type: array, items: { type: string } }
    MessageStatus:
      type: object
      required: [state, topic, id, due, message, evidence]
      properties:
        state:
          type: string
          enum: [PLANNED, PARKED, QUEUED, HELD, DELIVERED, CANCELLED, MOVED, PURGED, REJECTED, NOT_FOUND, UNKNOWN]
        topic: { type: [string, 'null'] }
        id: { type: [string, 'null'] }
        due: { type: [string, 'null'], format: date-time }
        message: { oneOf: [{ $ref: '#/components/schemas/Message' }, { type: 'null' }] }
        evidence: { $ref: '#/components/schemas/Evidence' }
    Evidence:
      type: object
      description: What the search observed. The fields depend on the state.
      properties:
        row: { type: string }
        promotesAfter: { type: string, format: date-time }
        promotionOverdue: { type: boolean }
        slice: { type: [string, 'null'], description: The object and byte range in the S3 tier. }
        inferred:
          { type: boolean, description: The rows of a burst were not read. The message may be in another row or in S3. }
        deletedFrom:
          { type: string, description: The delivery is inferred. This target has deleted records of its time. }
        unread: { type: string, description: The source that could not be searched. }
        inferredFrom: { type: string }
        overdue: { type: boolean }
        waitsForCancels:
          type: boolean
          description: The message is overdue, and waits until the replicas have read the cancels that were written in time.
        replica: { type: string }
        deliveries: { type: array, items: { $ref: '#/components/schemas/Delivery' } }
        origin: { type: string }
        written: { type: string, format: date-time }
        writtenUpTo: { type: string, format: date-time }
        exactDue:
          type: [string, 'null']
          format: date-time
          description: The message was not seen, and the state holds only if it is due at exactly this time.
        movedTo: { type: string, format: date-time }
        movedState: { type: [string, 'null'], description: The state of the replacement. }
        purge: { type: string, description: The id of the purge that covers the message. }
        code: { type: string }
        detail: { type: string }
        position: { type: [string, 'null'] }
        at: { type: [string, 'null'], format: date-time }
        resent: { type: boolean, description: The dead letter was resent. }
        dismissed: { type: boolean, description: The dead letter is dismissed. }
        checked: { type: array, items: { type: string } }
        partitionExists: { type: boolean }
        missingTopic: { type: string, description: The target topic that a due message waits for. }
        rejectedAfter: { type: string, format: date-time }
        confirmed: { type: boolean }
    PurgeList:
      type: object
      required: [purges]
      properties:
        purges: { type: array, items: { $ref: '#/components/schemas/Purge' } }
    Purge:
      type: object
      description: Drops the messages for a target whose record timestamp is in a range, including both ends.
      required: [id, topic, writtenFrom, writtenTo, createdAt, effectiveAt, expiresAt]
      properties:
        id: { type: string }
        topic: { type: string }
        writtenFrom: { type: string, format: date-time }
        writtenTo: { type: string, format: date-time }
        createdAt: { type: string, format: date-time }
        effectiveAt: { type: string, format: date-time }
        expiresAt: { type: string, format: date-time }
    Delivery:
      type: object
      required: [position, at, latenessMillis, written]
      properties:
        position: { type: string }
        at: { type: string, format: date-time }
        latenessMillis: { type: integer }
        written: { type: string, format: date-time }
    HistoryEvent:
      type: object
      required: [at, event, origin, due, detail]
      properties:
        at: { type: string, format: date-time }
        event: { type: string }
        origin: { type: [string, 'null'] }
        due: { type: [string, 'null'], format: date-time }
        detail: { type: string }
    SeriesPage:
      type: object
      description: A page can be short or empty although more follow.
      required: [series, next]
      properties:
        series: { type: array, items: { $ref: '#/components/schemas/Series' } }
        next: { type: [string, 'null'] }
    Series:
      type: object
      description: Has either `every` or `cron`. The detail explains the state.
      required:
        [topic, id, state, detail, every, cron, zone, zoneRules, spread, origin, written, claimed, endsAt, next, notes]
      properties:
        topic: { type: string }
        id: { type: string }
        state: { type: string, enum: [ACTIVE, OVERDUE, ENDED, STOPPED, PURGED, UNKNOWN] }
        detail: { type: string }
        every: { type: [string, 'null'] }
        cron: { type: [string, 'null'] }
        zone: { type: string }
        zoneRules:
          description: The version of the time zone rules that gave `next`. Null for an interval.
          type: [string, 'null']
        spread: { type: [string, 'null'] }
        origin: { type: string }
        written: { type: string, format: date-time }
        claimed:
          type: [string, 'null']
          format: date-time
          description: The due time of the latest occurrence that a replica has taken for delivery.
        endsAt: { type: [string, 'null'], format: date-time }
        next: { type: array, items: { $ref: '#/components/schemas/Occurrence' } }
        notes: { type: array, items: { type: string }, description: Why the state may be wrong or unknown. }
    Occurrence:
      type: object
      required: [due, local, cancelled]
      properties:
        due: { type: string, format: date-time }
        local: { type: string, description: The due time in the zone of the series. }
        cancelled: { type: boolean }
    StopRequest:
      type: object
      required: [topic, id]
      properties:
        topic: { type: string }
        id: { type: string }
    SendRequest:
      type: object
      description: The topic must exist. The id is generated if absent. An absent key or value is null.
      required: [topic, due]
      properties:
        topic: { type: string }
        due: { $ref: '#/components/schemas/TimeArgument' }
        deliverNow: { $ref: '#/components/schemas/DeliverNow' }
        id: { type: string }
        key: { type: string }
        value: { type: string }
    SentMessage:
      type: object
      required: [origin, id]
      properties:
        origin: { type: string }
        id: { type: string }
    CancelRequest:
      type: object
      description: Without a due time, the request covers every pending message with the id, and needs the id index.
      required: [topic, id]
      properties:
        topic: { type: string }
        id: { type: string }
        due: { $ref: '#/components/schemas/TimeArgument' }
    RescheduleRequest:
      type: object
      description: Selects messages like CancelRequest.
      required: [topic, id, to]
      properties:
        topic: { type: string }
        id: { type: string }
        due: { $ref: '#/components/schemas/TimeArgument' }
        to: { $ref: '#/components/schemas/TimeArgument' }
        deliverNow: { $ref: '#/components/schemas/DeliverNow' }
    ChangeResult:
      type: object
      description: The detail explains the outcome. The request is the position of the record that was sent, if any.
      required: [outcome, request, messages, movedTo, detail]
      properties:
        outcome: { $ref: '#/components/schemas/ChangeOutcome' }
        request: { type: [string, 'null'] }
        messages: { type: array, items: { $ref: '#/components/schemas/AffectedMessage' } }
        movedTo: { type: [string, 'null'], format: date-time }
        detail: { type: string }
        lastDue:
          type: [string, 'null']
          format: date-time
          description: No occurrence of the stopped series that is due after this time is delivered.
        alreadyCancelled: { type: boolean, description: NOT_FOUND because of an earlier request. }
        alreadyMoved: { type: boolean, description: NOT_FOUND because the message now has another due time. }
    AffectedMessage:
      type: object
      required: [id, due, outcome]
      properties:
        id: { type: string }
        due: { type: string, format: date-time }
        outcome: { $ref: '#/components/schemas/ChangeOutcome' }
    DeadLetterPage:
      type: object
      description: Totals and groups cover all pages. The page is incomplete if only the newest records were read.
      required: [asOf, total, resent, dismissed, groups, letters, next, complete]
      properties:
        asOf: { type: string, format: date-time }
        total: { type: integer }
        resent: { type: integer }
        dismissed: { type: integer }
        groups: { type: array, items: { $ref: '#/components/schemas/DeadLetterGroup' } }
        letters: { type: array, items: { $ref: '#/components/schemas/DeadLetterEntry' } }
        next: { type: [string, 'null'] }
        complete: { type: boolean }
    DeadLetterGroup:
      type: object
      description: >-
        The detail is the cause and the fix of the newest dead letter. The causes are the five most frequent among the
        dead letters that are neither resent nor dismissed, or among all if there is no such dead letter.
      required: [code, target, count, resent, dismissed, first, last, detail, causes, moreCauses]
      properties:
        code: { type: string }
        target: { type: string }
        count: { type: integer }
        resent: { type: integer }
        dismissed: { type: integer }
        first: { type: string, format: date-time }
        last: { type: string, format: date-time }
        detail: { type: string }
        causes: { type: array, items: { $ref: '#/components/schemas/DeadLetterCause' } }
        moreCauses: { type: integer }
    DeadLetterCause:
      type: object
      description: Dead letters whose details differ only in values, with the detail of the newest.
      required: [detail, count]
      properties:
        detail: { type: string }
        count: { type: integer }
    DeadLetterEntry:
      type: object
      required: [position, time, code, detail, origin, target, id, cancel, resent, dismissed]
      properties:
        position: { type: string }
        time: { type: string, format: date-time }
        code: { type: string }
        detail: { type: string }
        origin: { type: string }
        target: { type: string }
        id: { type: string }
        cancel: { type: boolean }
        resent: { type: boolean }
        dismissed: { type: boolean }
    DeadLetter:
      type: object
      required: [position, state, time, code, detail, origin, content]
      properties:
        position: { type: string }
        state:
          type: string
          enum: [OPEN, RESENT, DISMISSED, UNKNOWN]
          description: UNKNOWN if only the newest records were read, and none of them marks this one.
        time: { type: string, format: date-time }
        code: { type: string }
        detail: { type: string }
        origin: { type: string }
        content: { $ref: '#/components/schemas/Record' }
    ResendRequest:
      type: object
      description: Needs `position` or `until`. Set `until` to the list's `asOf` to exclude newer dead letters.
      properties:
        position: { type: string }
        code: { type: string }
        target: { type: string }
        since: { $ref: '#/components/schemas/TimeArgument' }
        until: { $ref: '#/components/schemas/TimeArgument' }
        newTarget: { type: string }
        newDue: { $ref: '#/components/schemas/TimeArgument' }
        deliverNow: { $ref: '#/components/schemas/DeliverNow' }
        unset: { type: string, description: 'The names of headers to remove, separated by commas' }
    DismissRequest:
      type: object
      description: Selects as a ResendRequest does.
      properties:
        position: { type: string }
        code: { type: string }
        target: { type: string }
        since: { $ref: '#/components/schemas/TimeArgument' }
        until: { $ref: '#/components/schemas/TimeArgument' }
        undo: { type: string, enum: ['true', 'false'] }
    DismissResult:
      type: object
      required: [selected, changed]
      properties:
        selected: { type: integer }
        changed: { type: integer }
    ResendStatus:
      type: object
      description: Lists at most 20 errors.
      required: [state, progress, errors, due, warnings]
      properties:
        state: { type: string, enum: [IDLE, RUNNING, FINISHED, FAILED] }
        progress: { $ref: '#/components/schemas/ResendProgress' }
        errors: { type: array, items: { type: string } }
        due: { type: string, description: 'Says when the messages arrive, if there are any' }
        warnings: { type: array, items: { type: string } }
    ResendWarnings:
      type: object
      required: [warnings, failed, errors, due]
      properties:
        failed: { type: integer, description: The number of dead letters that would not be sent }
        errors: { type: array, items: { type: string }, description: The causes for at most 20 of them }
        due: { type: string, description: 'Says when the messages would arrive, if there are any' }
        warnings: { type: array, items: { type: string } }
    ResendProgress:
      type: object
      required: [total, sent, failed]
      properties:
        total: { type: integer }
        sent: { type: integer }
        failed: { type: integer }
