// The template for a new lab: a small, complete lab that passes its self-test and can be adapted step by step.
import { domains, type ExamDomain } from './lab.ts';
import type { LabFiles } from './labFiles.ts';

const labYaml = (id: string, domain: ExamDomain): string => `# yaml-language-server: $schema=../../lab.schema.json
id: ${id}
title: Scale a Deployment
domain: ${domain}
competency: Understand application deployments and how to perform rolling update and rollbacks
skills: [deployments, output-formats]
docs:
  - {title: Deployments, url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/}
difficulty: 1
minutes: 3
kubernetes: current
namespace: orchard
values:
  count: [3, 4]
task: |
  **Context**

  The Deployment \`press\` in namespace \`orchard\` has one replica.

  **Task**

  1. Scale the Deployment to __COUNT__ replicas.
  2. Write the cluster IP of the Service \`gate\` to \`~/gate.txt\`.

  Do not recreate the Deployment or change its containers.
passages:
  1: kubectl#update-and-delete-objects
  2: output#print-a-field
hints:
  - items: [1]
    text: kubectl has a command that changes only the number of replicas.
  - items: [2]
    text: The cluster IP is a field of the Service's spec; -o jsonpath prints a single field.
prepare:
  - kubectl apply -f orchard.yaml
checks:
  - id: replicas
    kind: converge
    title: The replicas are available
    why: Only available replicas serve traffic, so a higher replica count alone adds no capacity.
    weight: 60
    items: [1]
    skills: [deployments]
    resource: deployments.apps
    namespace: orchard
    name: press
    within: 60
    conditions:
      - that: rolloutComplete(object, __COUNT__)
        expect: __COUNT__ available replicas
  - id: image
    kind: unchanged
    title: The Deployment is otherwise unchanged
    why: Changing the Pod template or recreating the Deployment replaces every running Pod.
    weight: 10
    resource: deployments.apps
    namespace: orchard
    name: press
    fields: [metadata.uid, spec.template.spec.containers]
  - id: address
    kind: file
    title: gate.txt contains the cluster IP
    why: A Service keeps its cluster IP, whereas Pod IP addresses change with every rollout.
    weight: 30
    items: [2]
    skills: [output-formats]
    path: gate.txt
    as: word
    with:
      gate: {resource: services, namespace: orchard, name: gate}
    conditions:
      - that: value == gate.spec.clusterIP
        expect: the cluster IP of the Service gate
        found: value
explanation: |
  \`kubectl scale\` changes only \`spec.replicas\`, so the existing Pods keep running. A Service is assigned its cluster IP when it
  is created, and keeps it until it is deleted.
`;

const orchardYaml = `apiVersion: v1
kind: Namespace
metadata:
  name: orchard
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: press
  namespace: orchard
spec:
  replicas: 1
  selector:
    matchLabels: {app: press}
  template:
    metadata:
      labels: {app: press}
    spec:
      containers:
        - name: press
          image: nginx:1.29
---
apiVersion: v1
kind: Service
metadata:
  name: gate
  namespace: orchard
spec:
  selector: {app: press}
  ports:
    - port: 80
`;

/** The files of a new lab, by path relative to its directory. */
export const createLabTemplate = (id: string, domain: ExamDomain): LabFiles => ({
  'lab.yaml': labYaml(id, domain),
  'files/orchard.yaml': orchardYaml,
  'solution.sh': `# Scale the Deployment
kubectl scale deployment press -n orchard --replicas=__COUNT__

# Write the cluster IP to the file
# JSONPath prints only the field, without a header.
kubectl get service gate -n orchard -o jsonpath='{.spec.clusterIP}' > gate.txt

# Verify the replicas and the file
kubectl rollout status deployment press -n orchard
#> successfully
kubectl get service gate -n orchard
cat gate.txt
`,
  'also/patch.sh': `kubectl patch deployment press -n orchard -p '{"spec":{"replicas":__COUNT__}}'
kubectl get service gate -n orchard --no-headers | awk '{print $3}' > gate.txt
`,
  'wrong/recreated.sh': `# You recreated the Deployment instead of scaling it.
#breaks constraints
kubectl delete deployment press -n orchard
kubectl create deployment press -n orchard --image=nginx:1.29 --replicas=__COUNT__
kubectl get service gate -n orchard -o jsonpath='{.spec.clusterIP}' > gate.txt
`,
  'wrong/pod-address.yaml': `description: You wrote the IP address of a Pod instead of the cluster IP.
breaks: [2]
replace:
  - from: get service gate -n orchard -o jsonpath='{.spec.clusterIP}'
    to: get pods -n orchard -l app=press -o jsonpath='{.items[0].status.podIP}'
`,
});

export const isDomain = (name: string): name is ExamDomain => Object.hasOwn(domains, name);
