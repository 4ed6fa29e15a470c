description: You also changed an unrelated setting.
breaks: [constraints]
after: |
  ssh __NODE__ "sudo sed -i 's/mode: Webhook/mode: AlwaysAllow/' /var/lib/kubelet/config.yaml"
