name: Election
description: Elects one leader among the replicas of an application
metadata:
  keywords:
    - leader election
    - raft
    - scheduler
  categories:
    - cloud
    - miscellaneous
  status: preview
  config:
    - election.
