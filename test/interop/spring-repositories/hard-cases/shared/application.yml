winner: shared/application.yml
fromShared: true
