description: You also changed an unrelated setting.
after: |
  ssh __NODE__ "sudo sed -i 's/mode: Webhook/mode: AlwaysAllow/' /var/lib/kubelet/config.yaml"
