apiVersion: v1
kind: Namespace
metadata:
  name: team-animation
---
apiVersion: v1
kind: List
items:
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: archive-reader, namespace: team-animation}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [archive], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: billing-reader, namespace: team-animation}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [billing], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: calendar-reader, namespace: team-animation}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [calendar], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: dailies-reader, namespace: team-animation}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [dailies], verbs: [get]}]}
  - {apiVersion: v1, kind: Secret, metadata: {name: archive, namespace: team-animation}, stringData: {user: archive}}
  - {apiVersion: v1, kind: Secret, metadata: {name: billing, namespace: team-animation}, stringData: {user: billing}}
  - {apiVersion: v1, kind: Secret, metadata: {name: calendar, namespace: team-animation}, stringData: {user: calendar}}
---
apiVersion: v1
kind: Namespace
metadata:
  name: team-casting
---
apiVersion: v1
kind: List
items:
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: archive-reader, namespace: team-casting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [archive], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: billing-reader, namespace: team-casting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [billing], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: calendar-reader, namespace: team-casting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [calendar], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: dailies-reader, namespace: team-casting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [dailies], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: exports-reader, namespace: team-casting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [exports], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: footage-reader, namespace: team-casting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [footage], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: gallery-reader, namespace: team-casting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [gallery], verbs: [get]}]}
  - {apiVersion: v1, kind: Secret, metadata: {name: archive, namespace: team-casting}, stringData: {user: archive}}
  - {apiVersion: v1, kind: Secret, metadata: {name: billing, namespace: team-casting}, stringData: {user: billing}}
---
apiVersion: v1
kind: Namespace
metadata:
  name: team-editing
---
apiVersion: v1
kind: List
items:
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: archive-reader, namespace: team-editing}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [archive], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: billing-reader, namespace: team-editing}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [billing], verbs: [get]}]}
  - {apiVersion: v1, kind: Secret, metadata: {name: archive, namespace: team-editing}, stringData: {user: archive}}
  - {apiVersion: v1, kind: Secret, metadata: {name: billing, namespace: team-editing}, stringData: {user: billing}}
  - {apiVersion: v1, kind: Secret, metadata: {name: calendar, namespace: team-editing}, stringData: {user: calendar}}
  - {apiVersion: v1, kind: Secret, metadata: {name: dailies, namespace: team-editing}, stringData: {user: dailies}}
  - {apiVersion: v1, kind: Secret, metadata: {name: exports, namespace: team-editing}, stringData: {user: exports}}
  - {apiVersion: v1, kind: Secret, metadata: {name: footage, namespace: team-editing}, stringData: {user: footage}}
  - {apiVersion: v1, kind: Secret, metadata: {name: gallery, namespace: team-editing}, stringData: {user: gallery}}
  - {apiVersion: v1, kind: Secret, metadata: {name: handover, namespace: team-editing}, stringData: {user: handover}}
---
apiVersion: v1
kind: Namespace
metadata:
  name: team-lighting
---
apiVersion: v1
kind: List
items:
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: archive-reader, namespace: team-lighting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [archive], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: billing-reader, namespace: team-lighting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [billing], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: calendar-reader, namespace: team-lighting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [calendar], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: dailies-reader, namespace: team-lighting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [dailies], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: exports-reader, namespace: team-lighting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [exports], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: footage-reader, namespace: team-lighting}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [footage], verbs: [get]}]}
  - {apiVersion: v1, kind: Secret, metadata: {name: archive, namespace: team-lighting}, stringData: {user: archive}}
  - {apiVersion: v1, kind: Secret, metadata: {name: billing, namespace: team-lighting}, stringData: {user: billing}}
  - {apiVersion: v1, kind: Secret, metadata: {name: calendar, namespace: team-lighting}, stringData: {user: calendar}}
  - {apiVersion: v1, kind: Secret, metadata: {name: dailies, namespace: team-lighting}, stringData: {user: dailies}}
  - {apiVersion: v1, kind: Secret, metadata: {name: exports, namespace: team-lighting}, stringData: {user: exports}}
---
apiVersion: v1
kind: Namespace
metadata:
  name: team-sound
---
apiVersion: v1
kind: List
items:
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: archive-reader, namespace: team-sound}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [archive], verbs: [get]}]}
  - {apiVersion: v1, kind: Secret, metadata: {name: archive, namespace: team-sound}, stringData: {user: archive}}
  - {apiVersion: v1, kind: Secret, metadata: {name: billing, namespace: team-sound}, stringData: {user: billing}}
  - {apiVersion: v1, kind: Secret, metadata: {name: calendar, namespace: team-sound}, stringData: {user: calendar}}
  - {apiVersion: v1, kind: Secret, metadata: {name: dailies, namespace: team-sound}, stringData: {user: dailies}}
  - {apiVersion: v1, kind: Secret, metadata: {name: exports, namespace: team-sound}, stringData: {user: exports}}
  - {apiVersion: v1, kind: Secret, metadata: {name: footage, namespace: team-sound}, stringData: {user: footage}}
  - {apiVersion: v1, kind: Secret, metadata: {name: gallery, namespace: team-sound}, stringData: {user: gallery}}
---
apiVersion: v1
kind: Namespace
metadata:
  name: studio-shared
---
apiVersion: v1
kind: List
items:
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: archive-reader, namespace: studio-shared}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [archive], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: billing-reader, namespace: studio-shared}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [billing], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: calendar-reader, namespace: studio-shared}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [calendar], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: dailies-reader, namespace: studio-shared}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [dailies], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: exports-reader, namespace: studio-shared}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [exports], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: footage-reader, namespace: studio-shared}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [footage], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: gallery-reader, namespace: studio-shared}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [gallery], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: handover-reader, namespace: studio-shared}, rules: [{apiGroups: [""], resources: [secrets], resourceNames: [handover], verbs: [get]}]}
  - {apiVersion: v1, kind: Secret, metadata: {name: archive, namespace: studio-shared}, stringData: {user: archive}}
  - {apiVersion: v1, kind: Secret, metadata: {name: billing, namespace: studio-shared}, stringData: {user: billing}}
  - {apiVersion: v1, kind: Secret, metadata: {name: calendar, namespace: studio-shared}, stringData: {user: calendar}}
  - {apiVersion: v1, kind: Secret, metadata: {name: dailies, namespace: studio-shared}, stringData: {user: dailies}}
  - {apiVersion: v1, kind: Secret, metadata: {name: exports, namespace: studio-shared}, stringData: {user: exports}}
  - {apiVersion: v1, kind: Secret, metadata: {name: footage, namespace: studio-shared}, stringData: {user: footage}}
  - {apiVersion: v1, kind: Secret, metadata: {name: gallery, namespace: studio-shared}, stringData: {user: gallery}}
  - {apiVersion: v1, kind: Secret, metadata: {name: handover, namespace: studio-shared}, stringData: {user: handover}}
  - {apiVersion: v1, kind: Secret, metadata: {name: invoices, namespace: studio-shared}, stringData: {user: invoices}}
