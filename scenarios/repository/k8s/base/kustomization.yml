resources: [web.yml, api.yml, search.yml, grafana.yml]
