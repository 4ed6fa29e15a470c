description: You used an HTTP listener without TLS.
breaks: [1]
replace:
  - from: "https\n    protocol: HTTPS\n    port: 443"
    to: "http\n    protocol: HTTP\n    port: 80"
  - from: "    tls:\n      mode: Terminate\n      certificateRefs:\n      - name: __SECRET__\n"
    to: ''
