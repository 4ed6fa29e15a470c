# Find out why the new Pod does not start
# Its image cannot be pulled, and the tag differs from the one in the annotation.
kubectl get pods -n __NS__
kubectl describe deployment __APP__ -n __NS__
#> (release.lab/wanted.*)|(screen:)$|(Image:.*)

# Set the intended image
kubectl set image deployment __APP__ -n __NS__ screen=nginx:__VERSION__

# Look at the new Pod
# It now fails for another reason: the variable `LAMP` refers to a Secret that does not exist.
sleep 20
kubectl get pods -n __NS__
#> (CreateContainerConfigError)
kubectl events -n __NS__ | grep secret
#> (Error: secret .* not found)
kubectl describe deployment __APP__ -n __NS__ | grep lamps
#> (LAMP: .*>)

# Create the Secret with that key
kubectl create secret generic lamps -n __NS__ --from-literal=__APP__=__LAMP__

# Verify that the rollout completes
# The kubelet retries by itself, so you do not need to delete the Pod.
sleep 45
kubectl get deployment __APP__ -n __NS__ -o wide
#> (3/3) +(3) .*(nginx:\S+)
