description: Uses the other served version, and finds the scope through discovery.
replace:
  - from: v1alpha1/v1/
    to: v1alpha1/v1beta2/
