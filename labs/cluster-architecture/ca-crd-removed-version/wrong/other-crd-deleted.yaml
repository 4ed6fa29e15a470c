description: You deleted another CRD of the group, which also deletes all of its objects.
breaks: [constraints]
after: kubectl delete crd bookings.ferry.example.com
