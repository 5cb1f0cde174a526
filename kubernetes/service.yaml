apiVersion: v1
kind: Service
metadata:
  name: leasehold
  # Ask your load balancer for fixed addresses here. The IPv4 one is the server identifier in leasehold.yaml. MetalLB:
  # annotations: {metallb.io/loadBalancerIPs: "198.51.100.67,2001:db8:5::67"}
spec:
  type: LoadBalancer
  ipFamilyPolicy: PreferDualStack
  # Keeps the relay's source address and port, so that answers come back from the service's address.
  externalTrafficPolicy: Local
  selector:
    app.kubernetes.io/name: leasehold
    app.kubernetes.io/component: frontend
  ports:
    - {name: dhcp4, port: 67, targetPort: dhcp4, protocol: UDP}
    - {name: dhcp6, port: 547, targetPort: dhcp6, protocol: UDP}
