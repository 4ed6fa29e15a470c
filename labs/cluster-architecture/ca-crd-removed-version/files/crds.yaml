apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: crossings.ferry.example.com
spec:
  group: ferry.example.com
  scope: Namespaced
  names: {plural: crossings, singular: crossing, kind: Crossing}
  versions:
    - name: v1alpha1
      served: false
      storage: false
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                boat: {type: string}
                everyMinutes: {type: integer}
                allowCars: {type: boolean}
    - name: v1beta2
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              description: The desired state of a ferry crossing.
              required: [vessel, timetable]
              properties:
                vessel:
                  type: string
                  description: The name of the vessel that serves the crossing.
                deck:
                  type: string
                  description: What the vessel carries. Foot allows only passengers, and Mixed also allows cars. Defaults to Foot.
                  enum: [Foot, Mixed]
                  default: Foot
                timetable:
                  type: object
                  description: When the vessel departs.
                  required: [intervalSeconds]
                  properties:
                    intervalSeconds:
                      type: integer
                      description: The time between two departures, in seconds.
                      minimum: 1
    - name: v1
      served: true
      storage: false
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              description: The desired state of a ferry crossing.
              required: [vessel, timetable]
              properties:
                vessel:
                  type: string
                  description: The name of the vessel that serves the crossing.
                deck:
                  type: string
                  description: What the vessel carries. Foot allows only passengers, and Mixed also allows cars. Defaults to Foot.
                  enum: [Foot, Mixed]
                  default: Foot
                timetable:
                  type: object
                  description: When the vessel departs.
                  required: [intervalSeconds]
                  properties:
                    intervalSeconds:
                      type: integer
                      description: The time between two departures, in seconds.
                      minimum: 1
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: piers.ferry.example.com
spec:
  group: ferry.example.com
  scope: Cluster
  names: {plural: piers, singular: pier, kind: Pier}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                location: {type: string}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tariffs.ferry.example.com
spec:
  group: ferry.example.com
  scope: Cluster
  names: {plural: tariffs, singular: tariff, kind: Tariff}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                location: {type: string}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bookings.ferry.example.com
spec:
  group: ferry.example.com
  scope: Namespaced
  names: {plural: bookings, singular: booking, kind: Booking}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                location: {type: string}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: beacons.metrics.ferry.example.com
spec:
  group: metrics.ferry.example.com
  scope: Cluster
  names: {plural: beacons, singular: beacon, kind: Beacon}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                location: {type: string}
