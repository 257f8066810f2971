from flask import Flask
from greeter import config, greet

flask = Flask(__name__)
flask.add_url_rule("/", view_func=greet)
app = config.wsgi(flask)
