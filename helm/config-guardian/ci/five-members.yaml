members: { count: 5, initial: 3 }
secret: { existingSecret: config-guardian-secrets }
secretsKeys: true
service: { type: LoadBalancer, annotations: { example.com/internal: 'true' } }
