# The resize changed the CPU request instead of the CPU limit, and the image has been changed too.
kubectl patch pod catalog -n cobalt --subresource resize -p '{"spec":{"containers":[{"name":"catalog","resources":{"requests":{"cpu":"75m"}}}]}}'
kubectl set image pod/catalog -n cobalt catalog=nginx:1.25
