# List the CRDs
# A CRD is named `PLURAL.GROUP`. Another group has a similar name, and also defines `plots`.
kubectl get crd
#> (orchard)

# Save the header and the CRDs of the group
kubectl get crd | grep -e NAME -e '\.orchard\.example\.com' > crds.txt

# Save the documentation of the field
# `--api-version` selects the group.
kubectl api-versions | grep orchard
kubectl explain plots.spec.irrigation.__FIELD__ --api-version=orchard.example.com/v1 > field.txt

# Verify both files
# Every name must end in `.orchard.example.com`, and the line `FIELD` must name `__FIELD__`.
cat crds.txt
cat field.txt
