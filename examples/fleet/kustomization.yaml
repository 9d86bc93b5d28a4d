# A sage, a standby and any number of judges. See docs/guides/fleet.md.
#
#   kubectl apply -k .
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: dikast

resources:
  - kubernetes

# Put your host names into the files in ingress/, and then enable it.
# components: [ingress]

# Set newName to the images in your registry.
images:
  - { name: dikast, newName: dikast, newTag: latest }
  - { name: dikast-contest, newName: dikast-contest, newTag: latest }

# Remove this if an autoscaler sets the number.
replicas:
  - { name: judge, count: 1 }

secretGenerator:
  - { name: judge-secret, files: [secret=judge.secret] }
  - { name: standby-secret, files: [secret=standby.secret] }
  # Remove this line if the contest is a plain folder.
  - { name: contest-keys, files: [contest.keys.json] }

# Otherwise a changed secret would restart the sage and the standby at the same time.
generatorOptions:
  disableNameSuffixHash: true
