group: config
kubernetes: current
skills: [configmaps]
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  name: [knobs, settings, profile, options, tuning, limits, flags, params, presets, themes, locale, toggles]
  page: [home, start, about]
  login:
    - {user: ada, user_base64: YWRh, password: l0vel@ce!, password_base64: bDB2ZWxAY2Uh}
    - {user: grace, user_base64: Z3JhY2U=, password: c0b@l!, password_base64: YzBiQGwh}
    - {user: alan, user_base64: YWxhbg==, password: en1gm@!, password_base64: ZW4xZ21AIQ==}
  secret: [keyring, portal, vault, locker, badge, cipher, permit, seal, strongbox, passkey, login, access]
drills:
  - id: dr-cm-literal
    title: create cm --from-literal
    par_seconds: 26
    goal: In namespace `__SPACE__`, create a ConfigMap named `__NAME__` with `LEVEL=__LEVEL__` and `TONE=warm`.
    tip: Repeat `--from-literal` for each key. A comma would become part of the value.
    values:
      level: [9, 11, 3, 5, 14, 20]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: object
        resource: configmaps
        namespace: __SPACE__
        name: __NAME__
        conditions:
          - {that: 'object.?data.orValue({}) == {"LEVEL": "__LEVEL__", "TONE": "warm"}', expect: exactly LEVEL=__LEVEL__ and TONE=warm, found: 'object.?data.orValue({}).map(k, k + ": " + object.data[k])'}
    solution:
      - kubectl create cm __NAME__ -n __SPACE__ --from-literal=LEVEL=__LEVEL__ --from-literal=TONE=warm
    wrong:
      - ['kubectl create cm __NAME__ -n __SPACE__ --from-literal=LEVEL=__LEVEL__,TONE=warm']
  - id: dr-cm-file-key
    title: create cm --from-file
    par_seconds: 24
    goal: In namespace `__SPACE__`, create a ConfigMap named `__NAME__` that stores the file `~/index.html` under the key `__PAGE__.html`.
    tip: The key defaults to the file name. `--from-file=KEY=FILE` sets another one.
    files:
      index.html: |
        <h1>Open until nine</h1>
    given: [index.html]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: object
        resource: configmaps
        namespace: __SPACE__
        name: __NAME__
        conditions:
          - {that: 'object.?data.orValue({}) == {"__PAGE__.html": "<h1>Open until nine</h1>\n"}', expect: 'one key, __PAGE__.html, with the contents of index.html', found: 'object.?data.orValue({}).map(k, k) == ["__PAGE__.html"] ? "different contents" : "keys: " + object.?data.orValue({}).map(k, k).join(", ")'}
    solution:
      - kubectl create cm __NAME__ -n __SPACE__ --from-file=__PAGE__.html=index.html
    wrong:
      - ['kubectl create cm __NAME__ -n __SPACE__ --from-file=index.html']
  - id: dr-secret-generic
    skills: [secrets]
    title: create secret generic
    par_seconds: 31
    goal: In namespace `__SPACE__`, create a generic Secret named `__SECRET__` with `user=__USER__` and `pass=__PASSWORD__`.
    tip: kubectl encodes the values for you. Single quotes keep the shell from interpreting `!` and `$`.
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: object
        resource: secrets
        namespace: __SPACE__
        name: __SECRET__
        conditions:
          - {that: 'object.?data.orValue({}) == {"user": "__USER_BASE64__", "pass": "__PASSWORD_BASE64__"}', expect: exactly user=__USER__ and pass=__PASSWORD__, found: 'object.?data.orValue({}).map(k, k + (object.data[k] == {"user": "__USER_BASE64__", "pass": "__PASSWORD_BASE64__"}[?k].orValue(object.data[k]) ? "" : " with the wrong value"))'}
          - {that: 'object.type == "Opaque"', expect: type Opaque}
    solution:
      - kubectl create secret generic __SECRET__ -n __SPACE__ --from-literal=user=__USER__ --from-literal='pass=__PASSWORD__'
    wrong:
      - ['kubectl create secret generic __SECRET__ -n __SPACE__ --from-literal=user=__USER__']
  - id: dr-secret-tls
    skills: [secrets]
    title: create secret tls
    par_seconds: 25
    goal: In namespace `__SPACE__`, create a TLS Secret named `__SECRET__-tls` from `~/tls.crt` and `~/tls.key`.
    tip: '`create secret tls` sets the type `kubernetes.io/tls`, and checks that the certificate and the key match.'
    files:
      tls.crt: |
        -----BEGIN CERTIFICATE-----
        MIIDCzCCAfOgAwIBAgIUMHNtkQTZdjsqdp7JdLngEMRVCfkwDQYJKoZIhvcNAQEL
        BQAwFTETMBEGA1UEAwwKc2Nyb2xsLmxhYjAeFw0yNjExMjEwODE5NDNaFw00NjEx
        MTYwODE5NDNaMBUxEzARBgNVBAMMCnNjcm9sbC5sYWIwggEiMA0GCSqGSIb3DQEB
        AQUAA4IBDwAwggEKAoIBAQCHeS1VPtrKwa+447VjSB60SeM3R2YdE+MCgFnjDSUy
        h1oId+22jRKmSjgSBHwNSG/Ikdlp8MtPiRHHKeAZ7VfTtgfTD2YrBqz9eC3i4eos
        /5YINHVr4lKAX8sieI8q4fU2KvQgZxxpa8O+Cp93J3F+SUIY2rxloLmy8PJkyEDo
        bj3+KA6Sl0QU/IY1hg5XTSvUUsh2O24odHlEhMLSfwRcexUqdiYbx7xBINsg+CxA
        5XWCEV/7Gl7+7u5C+D90/GXUW3SY4AR2v+QaqnvEAwokcg7nqRgd2TtoGTsb8hkM
        W4rBDBc/Z1zloaiVPfvNAfL1HHX1RSxd4w/kM02v0MHvAgMBAAGjUzBRMB0GA1Ud
        DgQWBBSr0xQx/mkh/5980uQLLWJYHaNf1jAfBgNVHSMEGDAWgBSr0xQx/mkh/598
        0uQLLWJYHaNf1jAPBgNVHRMBAf8EBTADAQH/MA0GCSqGSIb3DQEBCwUAA4IBAQBW
        DTqJghgAabDaqmaXrFDgBCnwRL3dUlM7YEPdekiCz+eI5lR4okbbJJR5aKlt4lz4
        tGTjpRf2L3/buoURVPVX/E5MHStH3SnCmDT1LXCJ9Pym7u5VX2UIGiv0feJJ4NGe
        pmrHyuC5rI2TQ8e2UtvGBg79mFUlzHYqciP9BtS1PIMg1JBGZo3fSzPKI0dTwro/
        AuzLIvu/WWpQAxblXsQ6Zj6F2F8DDr7wQX0/UaWLdflby4Sq2VHBpwUhHTo70fCb
        6SX4QBZns6UH4X2z4wMai7Y3o2r6zKEZwgCROS+1cWPqWYosFWQbJ7JrTSqY9XBF
        3stjNl+/83WQqsjl0nFD
        -----END CERTIFICATE-----
      tls.key: |
        -----BEGIN PRIVATE KEY-----
        MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQCHeS1VPtrKwa+4
        47VjSB60SeM3R2YdE+MCgFnjDSUyh1oId+22jRKmSjgSBHwNSG/Ikdlp8MtPiRHH
        KeAZ7VfTtgfTD2YrBqz9eC3i4eos/5YINHVr4lKAX8sieI8q4fU2KvQgZxxpa8O+
        Cp93J3F+SUIY2rxloLmy8PJkyEDobj3+KA6Sl0QU/IY1hg5XTSvUUsh2O24odHlE
        hMLSfwRcexUqdiYbx7xBINsg+CxA5XWCEV/7Gl7+7u5C+D90/GXUW3SY4AR2v+Qa
        qnvEAwokcg7nqRgd2TtoGTsb8hkMW4rBDBc/Z1zloaiVPfvNAfL1HHX1RSxd4w/k
        M02v0MHvAgMBAAECggEACsxfZIHtPv0focKmGi2iTjzs0LgEYoFLy86+8MitnttI
        E2W6e8hp5KRaLMwmYTQAE6zVzMp7QjHgSg+YmSh1zYkfEt/m2mYeqC40piGGIM5s
        lJHYjDVkMxmvn5CcL3mxqdQpqmLdp7owcOJNjK9cWLRugXxUnlsogiQPhiCqKnya
        tsNDqstOEwGwAADwr/SmPkMDe+Dp8Bkbi3nFZfKzOxcL1Z99EQ7N+IgChZW6dKJU
        tsYzckDeQu7rq73n8Iwsm/8tS+ocaDV+VqBqXrpERWjQEy73xcU4C9/+s1D545+E
        7ENpW6OwVKzlOvjMt2oUmkq+y85HMWgxMC7LR7eBfQKBgQC8LT6Kdr8GdFWwD6eo
        vUwj9QMl+g/nI2bGqXMYwNIGztv3Ye1SG60FsZAkak9Ae/RBwbMYR0mSgU0tgmnA
        e1rZYiXr8OdNYiNKjthF84SFjdzRPoBiD4lWJi9tCzTgm98pBJRxKAOOz7mawSwl
        gwg6kqmV5ayXSVJlIQgG8kHt2wKBgQC4TRQZAMD6OHwFacULDS0vCFdVPYMzRIOm
        A+b2LmN22o5JUz82KmcpTOjhoU4vIHi+ijZlBLvfV+V3V1Yt1NR7mqhn/TKiAi6e
        loIkeb8h8k9qgGiHCgZDvJs6YNS/65PWTtlFct+38xnbaFYaAUbQc+1HtvC0Igwk
        PQpBk/Q6fQKBgHXx0dJNrVupTQ/mMArmYzPiXQ/PlWolWUTJbpekO8ACpgJ/QZWG
        PUNlUNhSPcxIJQeWFd/wxp9qJeqRZCE97+pyxxwESaXKDh6sO8hUYsqm6THJgAR2
        gnkZw/4P2Ruy9wOpmDT4hIpdjpL94uK8J0s3I84NP8kvLtKuCm74JvSjAoGBALdy
        8bhZib0HkFuLBrmTahBQyy1rxza20hvj8nfFgPgDYHIYTOlLl9gCWCSO/VXnioiO
        5snyxlbwFNaPtpZ0LPTD4zFvVIDyjxkIU46fKONPYEFwg5s3HTk7eX/Idrx6b3N4
        lMiOKaXeczR0TJAiCSzg16T0se97nH5Ny/GupgG5AoGAdqZs94p/cKHtm4B8gwgQ
        q5Ah0xljmd0dYZjaXhb8woSNeZ8yupA2lxNqQI3WeLnJ3E3aID7OXULlatgoDdBc
        H73TM+BIWGzCNCpLxFXCC4nr+oHNalT+vyQ4e4eRDMLmkR5Z4Ez7XqgGbqLOfRhd
        Uhc930z07eiSLPN+WLtWjI0=
        -----END PRIVATE KEY-----
    given: [tls.crt, tls.key]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: object
        resource: secrets
        namespace: __SPACE__
        name: __SECRET__-tls
        conditions:
          - {that: 'object.type == "kubernetes.io/tls"', expect: type kubernetes.io/tls}
          - {that: '"tls.crt" in object.data && "tls.key" in object.data', expect: the keys tls.crt and tls.key, found: 'object.?data.orValue({}).map(k, k)'}
    solution:
      - kubectl create secret tls __SECRET__-tls -n __SPACE__ --cert=tls.crt --key=tls.key
    wrong:
      - ['kubectl create secret generic __SECRET__-tls -n __SPACE__ --from-file=tls.crt --from-file=tls.key']
  - id: dr-secret-decode
    skills: [secrets]
    title: base64 -d
    par_seconds: 30
    goal: In namespace `__SPACE__`, write the decoded value of the key `token` in the Secret `__SECRET__` to `/opt/drill/token`.
    tip: The values under `data` are base64-encoded. `describe` shows only their sizes.
    values:
      token: [blue-heron-42, grey-owl-17]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create secret generic __SECRET__ -n __SPACE__ --from-literal=token=__TOKEN__ --from-literal=url=https://api.lab
    checks:
      - kind: file
        path: /opt/drill/token
        as: word
        conditions:
          - {that: 'value == "__TOKEN__"', expect: the decoded token, found: value}
    solution:
      - kubectl get secret __SECRET__ -n __SPACE__ -o jsonpath={.data.token} | base64 -d > /opt/drill/token
    also:
      - ['kubectl get secret __SECRET__ -n __SPACE__ -o go-template=''{{.data.token | base64decode}}'' > /opt/drill/token']
    wrong:
      - ['kubectl get secret __SECRET__ -n __SPACE__ -o jsonpath={.data.token} > /opt/drill/token']
  - id: dr-immutable-cm
    title: patch cm
    par_seconds: 20
    goal: In namespace `__SPACE__`, make the ConfigMap `__NAME__` immutable without changing its data.
    tip: '`immutable` is a top-level field, like `data`. To undo it, you must delete and recreate the ConfigMap.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create configmap __NAME__ -n __SPACE__ --from-literal=LEVEL=9 --from-literal=TONE=warm
    checks:
      - kind: object
        resource: configmaps
        namespace: __SPACE__
        name: __NAME__
        conditions:
          - {that: 'object.?immutable.orValue(false)', expect: an immutable ConfigMap, found: '"the ConfigMap is mutable"'}
          - {that: 'object.data == {"LEVEL": "9", "TONE": "warm"}', expect: 'the original data, LEVEL=9 and TONE=warm', found: 'object.?data.orValue({})'}
    solution:
      - 'kubectl patch cm __NAME__ -n __SPACE__ -p ''{"immutable":true}'''
    wrong:
      - ['kubectl annotate cm __NAME__ -n __SPACE__ immutable=true']
  - id: dr-cm-env-file
    title: create cm --from-env-file
    par_seconds: 22
    goal: In namespace `__SPACE__`, create a ConfigMap named `__NAME__` with one key for each variable in `~/app.env`.
    tip: '`--from-env-file` creates one key per line. `--from-file` would create one key for the whole file.'
    files:
      app.env: |
        PAGE=__PAGE__
        TONE=warm
    given: [app.env]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: object
        resource: configmaps
        namespace: __SPACE__
        name: __NAME__
        conditions:
          - {that: 'object.?data.orValue({}) == {"PAGE": "__PAGE__", "TONE": "warm"}', expect: 'the keys PAGE and TONE, with their values', found: 'object.?data.orValue({}).map(k, k)'}
    solution:
      - kubectl create cm __NAME__ -n __SPACE__ --from-env-file=app.env
    wrong:
      - [kubectl create cm __NAME__ -n __SPACE__ --from-file=app.env]
  - id: dr-secret-update
    skills: [secrets]
    title: patch secret
    par_seconds: 26
    goal: In namespace `__SPACE__`, change the key `user` of the Secret `__SECRET__` to `__USER__`. Keep its other key.
    tip: '`stringData` takes plain text, so you do not need base64.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create secret generic __SECRET__ -n __SPACE__ --from-literal=user=root --from-literal=pass=open
    checks:
      - kind: object
        resource: secrets
        namespace: __SPACE__
        name: __SECRET__
        conditions:
          - that: object.data.user == "__USER_BASE64__"
            expect: user=__USER__
            found: >-
              object.data.user == bytes("__USER__\n").base64() ? "user=__USER__ followed by a newline" :
              "data.user is " + object.data.user + " in base64"
          - {that: 'object.data.pass == "b3Blbg=="', expect: the original value of pass, found: '"the key is missing or changed"'}
    solution:
      - kubectl patch secret __SECRET__ -n __SPACE__ -p '{"stringData":{"user":"__USER__"}}'
    also:
      - [kubectl create secret generic __SECRET__ -n __SPACE__ --from-literal=user=__USER__ --from-literal=pass=open --dry-run=client -o yaml | kubectl replace -n __SPACE__ -f -]
    wrong:
      - ['kubectl patch secret __SECRET__ -n __SPACE__ -p "{\"data\":{\"user\":\"$(echo __USER__ | base64)\"}}"']
