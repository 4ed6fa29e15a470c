# addresses.txt has the columns in the order NAME IP NODE instead of NAME NODE IP; the other two files are right.
kubectl get po -n sorting -o wide | grep runner | awk '{print $1, $6, $7}' > addresses.txt
kubectl get nodes -o custom-columns=N:.metadata.name,C:.spec.podCIDR --no-headers > cidrs.txt
for p in $(cut -d' ' -f1 addresses.txt); do ip=$(grep "^$p " addresses.txt | cut -d' ' -f2); kubectl -n sorting exec probe -- nc -z -w2 $ip 7000 || echo $p > silent.txt; done
cat silent.txt
