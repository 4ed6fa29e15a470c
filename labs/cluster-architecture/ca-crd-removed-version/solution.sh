# Save the cluster-scoped resources of the group
# With `-o name`, each line is `PLURAL.GROUP`, which is also the name of the CRD.
kubectl api-resources --api-group=ferry.example.com --namespaced=false -o name > cluster-scoped.txt

# Find the storage version, and save it
kubectl get crds -o name | grep crossing
kubectl get crd crossings.ferry.example.com -o yaml | grep -E ' (name: v|served:|storage:)'
#> name: v|served|storage
echo v1beta2 > storage-version.txt

# Read the schema of a served version
# kubectl shows the preferred version, `v1`.
kubectl explain crossing.spec
#> ^VERSION|^  (?:deck|timetable|vessel|enum)|Foot allows|cars\.
kubectl explain crossing.spec.timetable
#> intervalSeconds|in seconds

# Convert the manifest, and apply it
# `allowCars: true` becomes `deck: Mixed`, and __EVERY__ minutes × 60 = __SECONDS__ seconds.
sed -i -e 's/v1alpha1/v1/' -e 's/boat:/vessel:/' -e 's/everyMinutes.*/timetable:\n    intervalSeconds: __SECONDS__/' -e 's/allowCars.*/deck: Mixed/' crossing.yaml
kubectl apply -f crossing.yaml

# Verify the object and the files
# The interval must be in seconds. The list of CRDs shows each scope and storage version.
kubectl get -f crossing.yaml -o jsonpath='{.spec}'
cat cluster-scoped.txt storage-version.txt
kubectl get crds | grep -e NAME -e ferry
#> (SCOPE|VERSIONS)
