# The resize succeeded, but changed the CPU request instead of the CPU limit.
kubectl patch pod catalog -n cobalt --subresource resize -p '{"spec":{"containers":[{"name":"catalog","resources":{"requests":{"cpu":"75m"}}}]}}'
