apiVersion: ferry.example.com/v1alpha1
kind: Crossing
metadata:
  name: north-sound
  namespace: __NS__
spec:
  boat: __VESSEL__
  everyMinutes: __EVERY__
  allowCars: true
