# Why a probe fails.
startup: Container {container} of Pod {name} fails its startup probe, so the kubelet restarts it.
liveness: Container {container} of Pod {name} fails its liveness probe, so the kubelet restarts it.
readiness: Container {container} of Pod {name} runs, but fails its readiness probe.
command: The {probe} runs `{command}`, which fails in container {container}.
portName: The {probe} uses the port name {port}, which container {container} does not define.
otherPort: The {probe} connects to port {port}, but container {container} listens on {ports}.
noPort: The {probe} connects to port {port}, but container {container} does not listen on any port.
tooEarly: Container {container} needs {seconds} seconds to open its port, and the {probe} gives up before that.
status: The {probe} requests {path}, but container {container} responds to that path with the status {status}.
protocol: 'Container {container} listens on port {port}, but does not speak the protocol of the {probe}: {message}'
host: The {probe} sets a host, so the kubelet does not connect to the IP address of container {container}.
